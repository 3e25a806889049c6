looks:
  group: { by: DescribeEndpointGroup, with: { endpointGroupArn: "${params.endpointGroupArn}" } }
changes:
  UpdateEndpointGroup:
    risk: dangerous
    repeat: safe
    look: group
    facts: { endpoints: "sort(result.endpointGroup.endpointDescriptions.map(e, e.endpointId))" }
