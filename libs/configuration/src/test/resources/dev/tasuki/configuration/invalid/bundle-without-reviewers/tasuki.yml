runbooks: { bundle: x.json }
