not-secret: [clientToken, queryString]
