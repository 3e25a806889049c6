package dev.tasuki.sandbox;

import java.util.UUID;

/** The sandbox's mail, phone and service catalogue, and what it lets be probed: its own parts. */
public final class SandboxContacts {
  /** To be continued under {@code systems}. */
  static final String SYSTEMS =
      """
        mail: { kind: ses, account: %1$s, region: %2$s, from: tasuki@example.com, domains: [example.com] }
        phone: { kind: connect, account: %1$s, instance: "%3$s", flow: "%3$s", from: "+12025550100" }
        services: { kind: service-files, folder: services }
      """
          .formatted(StateFolder.ACCOUNT, StateFolder.REGION, new UUID(0, 0));

  /** AWS takes mails and calls, and everybody acknowledges at once. */
  public static final String SCENARIO =
      """
      answers:
        - { operation: "sesv2:SendEmail", answer: { MessageId: "${uuid}" } }
        - { operation: "connect:StartOutboundVoiceContact", answer: { ContactId: "${uuid}" } }
        - operation: connect:DescribeContact
          answer: { Contact: { ConnectedToSystemTimestamp: "${now}", DisconnectTimestamp: "${now}" } }
        - { operation: "connect:GetContactAttributes", answer: { Attributes: { acknowledged: "true" } } }
      """;

  static final String SERVICE =
      """
      apiVersion: backstage.io/v1alpha1
      kind: Component
      metadata:
        name: shop
        annotations: { tasuki/tier: tier-1, tasuki/users: all customers, tasuki/cluster: prod-a, tasuki/runbooks: node-replace }
      spec: { type: service, lifecycle: production, owner: sre-oncall, dependsOn: ["resource:orders-db"] }
      """;

  private SandboxContacts() {}

  static String probes(SandboxPorts ports) {
    return """
    probes:
      allow:
        - { hosts: [127.0.0.1], ports: [%d, %d, %d] }
    """
        .formatted(ports.starter(), ports.starterManagement(), ports.workerManagement());
  }
}
