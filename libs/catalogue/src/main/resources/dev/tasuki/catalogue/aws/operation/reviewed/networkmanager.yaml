not-secret: [location]
