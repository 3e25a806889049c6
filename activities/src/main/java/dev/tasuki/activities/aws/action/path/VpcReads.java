package dev.tasuki.activities.aws.action.path;

import com.google.common.net.InetAddresses;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.values.type.AddressRange;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the network configuration of one region. */
record VpcReads(AwsStep step, String region) {
  /** The length of the network's prefix if it holds the address. An empty text holds none. */
  static IntStream match(String cidr, String address) {
    if (!cidr.contains(".")) {
      return IntStream.empty();
    }
    AddressRange range = AddressRange.of(cidr);
    return range.holds(InetAddresses.forString(address))
        ? IntStream.of(range.bits())
        : IntStream.empty();
  }

  static boolean holds(List<String> cidrs, String address) {
    return cidrs.stream().flatMapToInt(cidr -> match(cidr, address)).findAny().isPresent();
  }

  List<AwsAnswer> interfaces(String filter, String value) {
    return filtered("DescribeNetworkInterfaces", filter, value).items("networkInterfaces");
  }

  /** With prefix delegation, a pod's address is in a prefix of its node, which no filter finds. */
  List<AwsAnswer> interfacesWithPrefixOf(String address) {
    return read("DescribeSubnets", Map.of()).items("subnets").stream()
        .filter(subnet -> holds(subnet.texts("cidrBlock"), address))
        .flatMap(subnet -> interfaces("subnet-id", subnet.text("subnetId")).stream())
        .filter(found -> holds(found.texts("ipv4Prefixes.ipv4Prefix"), address))
        .toList();
  }

  AwsAnswer groups(PathEnd end) {
    return read("DescribeSecurityGroups", Map.of("groupIds", end.groups()));
  }

  AwsAnswer acl(PathEnd end) {
    return filtered("DescribeNetworkAcls", "association.subnet-id", end.subnet())
        .items("networkAcls")
        .stream()
        .findFirst()
        .orElseThrow(() -> AwsStep.missing(end.subnet()));
  }

  /** A subnet without a table of its own uses the VPC's main one. */
  AwsAnswer routeTable(PathEnd end) {
    List<AwsAnswer> tables =
        filtered("DescribeRouteTables", "vpc-id", end.vpc()).items("routeTables");
    return Stream.concat(
            tables.stream()
                .filter(table -> table.texts("associations.subnetId").contains(end.subnet())),
            tables.stream().filter(table -> table.values("associations.main").contains(true)))
        .findFirst()
        .orElseThrow(() -> AwsStep.missing(end.subnet()));
  }

  /** The networks of a rule or route: its own, and those of its prefix lists. */
  List<String> networks(AwsAnswer rule, String cidrs, String prefixLists) {
    return Stream.concat(
            rule.texts(cidrs).stream(),
            rule.texts(prefixLists).stream()
                .flatMap(id ->
                    read("GetManagedPrefixListEntries", Map.of("prefixListId", id))
                        .texts("entries.cidr")
                        .stream()))
        .toList();
  }

  private AwsAnswer filtered(String operation, String filter, String value) {
    return read(
        operation, Map.of("filters", List.of(Map.of("name", filter, "values", List.of(value)))));
  }

  private AwsAnswer read(String operation, Map<String, ?> params) {
    return step.readAll(AwsCall.of("ec2", operation, params).inRegion(region));
  }
}
