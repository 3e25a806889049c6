system.forceSearchAttributesCacheRefreshOnRead: [{ value: true }]
system.clusterMetadataRefreshInterval: [{ value: 2s }]
