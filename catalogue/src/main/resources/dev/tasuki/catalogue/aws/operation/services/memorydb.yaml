DescribeClusters:
  takes:
    clusterName: { text: Only this cluster., example: sessions, optional: true }
    showShardDetails: { bool: With its shards., example: true, optional: true }
  answers:
    clusters: { records: The clusters. }
    clusters.name: { text: Its name., example: sessions }
    clusters.status: { text: "available, updating and others.", example: available }
    clusters.availabilityMode: { text: singleaz or multiaz., example: multiaz }
    clusters.shards: { records: Its shards. }
    clusters.shards.name: { text: The shard., example: "0001" }
    clusters.shards.status: { text: available and others., example: available }
    clusters.shards.nodes: { records: Its nodes. }
    clusters.shards.nodes.name: { text: The node., example: sessions-0001-001 }
    clusters.shards.nodes.status: { text: available and others., example: available }
    clusters.shards.nodes.availabilityZone: { text: Its zone., example: eu-west-1a }
DescribeEvents:
  takes:
    sourceName: { text: What they are about., example: sessions, optional: true }
    duration: { int: "How far back, in minutes.", example: 120, min: 1, max: 20160, optional: true }
  answers:
    events: { records: "What happened, oldest first." }
    events.sourceName: { text: What it is about., example: sessions }
    events.message: { text: In words., example: Failover complete }
    events.date: { moment: When. }
FailoverShard:
  takes:
    clusterName: { text: The cluster., example: sessions }
    shardName: { text: The shard., example: "0001" }
  answers:
    cluster: { record: The cluster. }
    cluster.status: { text: updating and others., example: updating }
