secret: [hecToken]
