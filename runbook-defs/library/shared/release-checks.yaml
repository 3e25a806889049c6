block: release-checks
title: Can the earlier release still run?
summary: Refuses if the schema has changed since, or if ECR says that an image is gone. Other registries are not checked.
parameters:
  images: { type: list, of: string, description: The images of the earlier release }
  forwardOnly: { type: bool, description: The releases differ in the annotation tasuki.dev/schema-version }
steps:
  - id: schema
    assert: "!params.forwardOnly"
    message: The new release changed the database schema, so the earlier one may damage data. Have its team fix it.
  - id: images
    foreach:
      in: params.images.filter(i, i.matches("^[0-9]{12}[.]dkr[.]ecr[.][a-z0-9-]+[.]amazonaws[.]com/"))
      as: image
    steps:
      - id: ecr
        title: Is ${image} still there?
        action: aws.call
        with:
          service: ecr
          operation: DescribeImages
          region: ${image.split(".")[3]}
          params:
            registryId: ${image.split(".")[0]}
            repositoryName: ${image.split("/", 2)[1].split("@")[0].split(":")[0]}
            imageIds:
              - imageDigest: ${image.split("@")[?1]}
                imageTag: '${image.contains("@") ? optional.none() : optional.of((image + ":latest").split(":")[1])}'
        on-failure: continue              # a registry of another account may not let Tasuki read
        timeout: 30s
      - id: there
        assert: failure.ecr != "not-found"
        message: The earlier image ${image} is no longer in ECR. Build it again, or choose another revision.
