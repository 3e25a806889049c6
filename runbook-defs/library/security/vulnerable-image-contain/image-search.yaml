block: image-search
title: Look for an image in every cluster
parameters:
  image: { type: string, description: The image to look for }
  fixed: { type: string, description: An image that does not count; or empty }
  clusters: { type: list, of: string, description: Only these clusters; empty for all }
  namespace: { type: string, description: Only this namespace; empty for all }
steps:
  - { id: configured, action: clusters.list }
  - id: clusters
    title: Read each cluster
    foreach: { in: 'size(params.clusters) > 0 ? params.clusters : steps.configured.names', as: cluster, at-most: 5, max: 100 }
    steps:
      - id: found
        title: The images of ${cluster}
        target: ${cluster}
        action: kubernetes.image-users
        with: { image: "${params.image}", except: "${params.fixed}", namespace: "${params.namespace}" }
        timeout: 3m
        on-failure: continue              # the cluster is then named as unread
  - set:
      uses: flatten(steps.clusters.map(c, c.steps.found.uses.orValue([])))
      uncertain: flatten(steps.clusters.map(c, c.steps.found.uncertain.orValue([]).map(place, c.item + "/" + place)))
      unread: steps.clusters.filter(c, !c.steps.found.hasValue()).map(c, c.item)
  - set: { places: 'distinct(vars.uses.map(u, u.cluster + "/" + u.namespace + "/" + u.workload))' }
outputs:
  uses: vars.uses
  count: size(vars.places)
  places: 'take(vars.places, 20) + (size(vars.places) > 20 ? ["…"] : [])'
  certain: size(vars.uncertain + vars.unread) == 0
  doubts: >-
    translated((size(vars.unread) > 0 ? fill("Not read: {0}.", vars.unread.join(", ")) + " " : "") + (size(vars.uncertain) == 0 ? ""
    : fill("It may also be in {0} more, under another digest or path, such as: {1}.", size(vars.uncertain), take(vars.uncertain, 5).join(", "))))
