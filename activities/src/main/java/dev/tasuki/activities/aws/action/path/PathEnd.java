package dev.tasuki.activities.aws.action.path;

import com.google.common.net.InetAddresses;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** One end of a connection. Outside the account's region, only its address is known. */
record PathEnd(
    String address, String networkInterface, String vpc, String subnet, List<String> groups) {
  /** Of an address, a network interface, or the primary interface of an instance. */
  static PathEnd find(String given, VpcReads reads) {
    if (InetAddresses.isInetAddress(given)) {
      return at(given, reads);
    }
    boolean instance = given.startsWith("i-");
    return reads
        .interfaces(instance ? "attachment.instance-id" : "network-interface-id", given)
        .stream()
        .min(Comparator.comparingLong(found -> found.number("attachment.deviceIndex")))
        .map(found -> of(found.text("privateIpAddress"), found))
        .orElseThrow(() -> AwsStep.missing(given));
  }

  private static PathEnd at(String address, VpcReads reads) {
    List<AwsAnswer> found = reads.interfaces("addresses.private-ip-address", address);
    if (found.isEmpty()) {
      found = reads.interfacesWithPrefixOf(address);
    }
    if (found.size() > 1) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of(
              "vpc-path.ambiguous",
              address,
              found.stream()
                  .map(one -> one.text("networkInterfaceId"))
                  .collect(Collectors.joining(", "))));
    }
    return found.isEmpty()
        ? new PathEnd(address, "", "", "", List.of())
        : of(address, found.getFirst());
  }

  private static PathEnd of(String address, AwsAnswer found) {
    if (address.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("vpc-path.no-ipv4", found.text("networkInterfaceId")));
    }
    return new PathEnd(
        address,
        found.text("networkInterfaceId"),
        found.text("vpcId"),
        found.text("subnetId"),
        found.texts("groups.groupId"));
  }

  boolean isKnown() {
    return !networkInterface.isEmpty();
  }
}
