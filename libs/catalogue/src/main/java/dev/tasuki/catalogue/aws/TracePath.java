package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/**
 * {@code aws.ec2.trace-path}: it only reads the configuration at both ends, and sends no packet.
 */
public final class TracePath {
  static final String END = "(i|eni)-[0-9a-f]{8,17}|[0-9]{1,3}([.][0-9]{1,3}){3}";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.ec2.trace-path", Input.class, Output.class)
          .summary("Finds the security group, network ACL or route that blocks an IPv4 connection.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(2), Duration.ofMinutes(5)))
          .iam(
              "ec2:DescribeNetworkInterfaces",
              "ec2:DescribeSecurityGroups",
              "ec2:DescribeNetworkAcls",
              "ec2:DescribeRouteTables",
              "ec2:DescribeSubnets",
              "ec2:GetManagedPrefixListEntries")
          .manual(
              "aws ec2 create-network-insights-path --source ${input.source} --destination ${input.destination} --protocol ${input.protocol} --destination-port ${input.port}")
          .build();

  private TracePath() {}

  public record Input(
      @Describe(
              value = "The instance, network interface or address that connects.",
              example = "10.0.1.17")
          @Bounds(pattern = END)
          String source,
      @Describe(
              value = "The instance, network interface or address that listens.",
              example = "10.0.2.8")
          @Bounds(pattern = END)
          String destination,
      @Describe(value = "The port of the destination.", example = "5432")
          @Bounds(min = "1", max = "65535")
          long port,
      @Describe(value = "`tcp` or `udp`.", example = "tcp")
          @Preset("tcp")
          @Bounds(pattern = "tcp|udp")
          String protocol,
      @Describe(value = "Their region; empty for the target's.", example = "eu-west-1")
          @Preset("")
          @Bounds(max = "30")
          String region) {}

  @TypeName("aws.TracePath.Output")
  public record Output(
      @Describe(
              value =
                  "What blocks first: one ACL or route table, or all groups of one end. Empty if nothing does.",
              example = "[ sg-0123abcd ]")
          @Bounds(max = "16")
          List<String> resources,
      @Describe(
              value = "That in one sentence.",
              example = "{ en: No rule of sg-0123abcd admits it. }")
          @BothLanguages
          Text cause,
      @Describe(
              value = "What else blocks, and what was not checked.",
              example = "{ en: NetworkPolicies were not checked. }")
          @BothLanguages
          Text more,
      @Describe(
              value =
                  "The network interfaces of the source and of the destination; empty unless both are in this region of the account.",
              example = "[ eni-0123abcd, eni-0456abcd ]")
          @Bounds(max = "2")
          List<String> interfaces,
      @Describe(
              value = "The addresses of the source and of the destination.",
              example = "[ 10.0.1.17, 10.0.2.8 ]")
          @Bounds(max = "2")
          List<String> addresses) {
    public Output {
      resources = List.copyOf(resources);
      interfaces = List.copyOf(interfaces);
      addresses = List.copyOf(addresses);
    }
  }
}
