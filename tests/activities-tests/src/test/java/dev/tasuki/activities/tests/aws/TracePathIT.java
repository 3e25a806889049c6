package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.action.path.TracePathHandler;
import dev.tasuki.catalogue.aws.TracePath;
import dev.tasuki.catalogue.aws.TracePath.Output;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An application and its database in two subnets, with rules that have nothing to do with them. The
 * answers are built from EC2's model, since moto lacks blackholes and delegated prefixes.
 */
final class TracePathIT {
  private static final String HEALTHY =
      """
      answers:
        - operation: ec2:DescribeNetworkInterfaces
          when: { Filters: [{ Name: subnet-id, Values: [subnet-a] }] }
          answer:
            NetworkInterfaces:
              - { NetworkInterfaceId: eni-c, Ipv4Prefixes: [{ Ipv4Prefix: 10.0.1.32/28 }] }
              - { NetworkInterfaceId: eni-a, VpcId: vpc-1, SubnetId: subnet-a, Groups: [{ GroupId: sg-a }], Ipv4Prefixes: [{ Ipv4Prefix: 10.0.1.16/28 }] }
        - operation: ec2:DescribeNetworkInterfaces
          when: { Filters: [{ Name: attachment.instance-id, Values: [i-0123abcd] }] }
          answer:
            NetworkInterfaces:
              - { NetworkInterfaceId: eni-d, Attachment: { DeviceIndex: 1 } }
              - { NetworkInterfaceId: eni-b, VpcId: vpc-1, SubnetId: subnet-b, Groups: [{ GroupId: sg-b }], PrivateIpAddress: 10.0.2.8 }
        - operation: ec2:DescribeNetworkInterfaces
          when: { Filters: [{ Name: addresses.private-ip-address, Values: [10.0.9.9] }] }
          answer: { NetworkInterfaces: [{ NetworkInterfaceId: eni-x }, { NetworkInterfaceId: eni-y }] }
        - { operation: "ec2:DescribeNetworkInterfaces", answer: {} }
        - { operation: "ec2:DescribeSubnets", answer: { Subnets: [{ SubnetId: subnet-a, CidrBlock: 10.0.1.0/24 }, { SubnetId: subnet-ipv6 }] } }
        - { operation: "ec2:GetManagedPrefixListEntries", answer: { Entries: [{ Cidr: 10.0.2.0/25 }] } }
        - operation: ec2:DescribeSecurityGroups
          when: { GroupIds: [sg-a] }
          answer: { SecurityGroups: [{ IpPermissionsEgress: [{ IpProtocol: "-1", PrefixListIds: [{ PrefixListId: pl-1 }] }] }] }
        - operation: ec2:DescribeSecurityGroups
          answer:
            SecurityGroups:
              - IpPermissions:
                  - { IpProtocol: udp, FromPort: 0, ToPort: 65535, IpRanges: [{ CidrIp: 0.0.0.0/0 }] }
                  - { IpProtocol: tcp, FromPort: 5432, ToPort: 5433, UserIdGroupPairs: [{ GroupId: sg-a }] }
        - operation: ec2:DescribeNetworkAcls
          answer:
            NetworkAcls:
              - NetworkAclId: acl-1
                Entries:
                  - { RuleNumber: 200, Egress: false, RuleAction: deny, Protocol: "-1", CidrBlock: 10.0.1.0/24 }
                  - { RuleNumber: 10, Egress: false, RuleAction: deny, Protocol: "-1", Ipv6CidrBlock: "::/0" }
                  - { RuleNumber: 20, Egress: false, RuleAction: deny, Protocol: "6", CidrBlock: 0.0.0.0/0, PortRange: { From: 32768, To: 32770 } }
                  - { RuleNumber: 100, Egress: false, RuleAction: allow, Protocol: "-1", CidrBlock: 0.0.0.0/0 }
                  - { RuleNumber: 100, Egress: true, RuleAction: allow, Protocol: "6", CidrBlock: 0.0.0.0/0, PortRange: { From: 1024, To: 65535 } }
        - operation: ec2:DescribeRouteTables
          answer:
            RouteTables:
              - RouteTableId: rtb-main
                Associations: [{ Main: true }]
                Routes:
                  - { DestinationCidrBlock: 10.0.0.0/16, GatewayId: local }
                  - { DestinationCidrBlock: 10.0.0.0/8, VpcPeeringConnectionId: pcx-1, State: blackhole }
                  - { DestinationCidrBlock: 192.168.0.0/16, TransitGatewayId: tgw-1 }
              - { RouteTableId: rtb-own, Associations: [{ SubnetId: subnet-z }] }
      """;

  @AutoClose private static AccountUnderTest account;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    account = new AccountUnderTest(folder, AccountUnderTest.ROLES);
  }

  @Test
  void rulesForOtherTrafficBlockNothing() {
    Output found = trace(HEALTHY, "10.0.1.17");

    assertThat(found.resources()).isEmpty();
    assertThat(found.more().english()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.0.2.0/25          | 10.0.2.128/25        | sg-a     | No outbound rule of sg-a allows TCP 5432 to 10.0.2.8
          FromPort: 5432       | FromPort: 5433       | sg-b     | No inbound rule of sg-b allows TCP 5432 from 10.0.1.17
          Pairs: [{ GroupId: s | Pairs: [{ GroupId: x | sg-b     | No inbound rule
          RuleNumber: 200      | RuleNumber: 90       | acl-1    | Inbound rule 90 of acl-1 denies TCP 5432 from 10.0.1.17
          1024, To: 65535      | 1024, To: 49151      | acl-1    | Outbound rule * of acl-1 denies answers
          10.0.0.0/8           | 10.0.2.0/24          | rtb-main | to 10.0.2.8 is a blackhole, since pcx-1
          subnet-z             | subnet-b             | rtb-own  | has no route to 10.0.1.17
          eni-b, VpcId: vpc-1  | eni-b, VpcId: vpc-2  | rtb-main | does not lead to vpc-2
          """)
  void oneChangedRuleIsNamed(String healthy, String faulty, String resource, String cause) {
    Output found = trace(HEALTHY.replace(healthy, faulty), "10.0.1.17");

    assertThat(found.resources()).containsExactly(resource);
    assertThat(found.cause().english()).contains(cause);
  }

  @Test
  void withinOneSubnetNoAclApplies() {
    assertThat(
            trace(HEALTHY.replace("subnet-b", "subnet-a").replace("allow", "deny"), "10.0.1.17")
                .resources())
        .isEmpty();
  }

  @Test
  void whatCannotBeKnownOfAnotherAccountIsNotBlamed() {
    Output found = trace(HEALTHY, "192.168.0.5");

    assertThat(found.resources()).isEmpty();
    assertThat(found.more().english())
        .contains(
            "only if 192.168.0.5 is in a security group",
            "through tgw-1",
            "its side was not checked");
  }

  @ParameterizedTest
  @CsvSource({"10.0.9.9,'eni-x, eni-y'", "10.0.1.999,does not know", "eni-0123abcd,does not know"})
  void anEndThatIsNotOneThingIsRefused(String source, String why) {
    assertThatThrownBy(() -> trace(HEALTHY, source))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining(why);
  }

  private static Output trace(String network, String source) {
    account.aws.reset();
    account.aws.play(network);
    return new TracePathHandler(new AwsSteps(account.calls, InstantSource.system()))
        .read(new TracePath.Input(source, "i-0123abcd", 5432, "tcp", ""), account.step());
  }
}
