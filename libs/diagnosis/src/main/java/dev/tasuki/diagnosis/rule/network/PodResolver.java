package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** How a workload's pods resolve names, where that differs from the default. */
record PodResolver(Cluster cluster, Workload workload) {
  /** NodeLocal DNSCache, and a cache beside the program, pass lookups on to the cluster's DNS. */
  private static final Pattern CACHE = Pattern.compile("169\\.254\\.2[05]\\.10|127\\..*");

  /**
   * A setting that can make lookups fail.
   *
   * @param setting as a manifest has it
   * @param certain with it, the name of a Service cannot be resolved, whatever else is wrong
   */
  record Flaw(String reason, String setting, boolean certain) {}

  private JsonNode spec() {
    return workload.template().path("spec");
  }

  String policy() {
    return spec().path("dnsPolicy").asText("ClusterFirst");
  }

  /** The policy with which it would ask the cluster's DNS. */
  String clusterPolicy() {
    return spec().path("hostNetwork").asBoolean() ? "ClusterFirstWithHostNet" : "ClusterFirst";
  }

  List<String> nameservers() {
    return ApiFields.texts(spec().at("/dnsConfig/nameservers"));
  }

  /** What can break every lookup, of outside names too. */
  Optional<Flaw> ofAnyName() {
    Optional<JsonNode> mount =
        workload.containers().stream()
            .flatMap(one -> ApiFields.list(one.path("volumeMounts")).stream())
            .filter(one -> one.path("mountPath").asText().equals("/etc/resolv.conf"))
            .findFirst();
    if (mount.isPresent()) {
      return Optional.of(
          new Flaw(
              "resolv-conf",
              "volumeMounts " + mount.get().path("name").asText() + " → /etc/resolv.conf",
              false));
    }
    return policy().equals("None")
            && nameservers().stream().limit(1).noneMatch(this::isOfTheCluster)
        ? Optional.of(
            new Flaw(
                "nameservers", "dnsPolicy None, dnsConfig.nameservers " + nameservers(), false))
        : Optional.empty();
  }

  /** What can break the lookup of any Service. */
  Optional<Flaw> ofAnyService() {
    if (policy().equals("Default")) {
      return Optional.of(new Flaw("", policy(), true));
    }
    if (policy().equals("ClusterFirst") && spec().path("hostNetwork").asBoolean()) {
      return Optional.of(new Flaw("", policy() + " + hostNetwork", true));
    }
    return ofAnyName();
  }

  /** What can break the lookup of a Service by this name. */
  Optional<Flaw> of(String host) {
    return ofAnyService().or(() -> ofShortName(host)).or(this::ofFurtherServers);
  }

  private Optional<Flaw> ofShortName(String host) {
    if (host.contains(".svc.")) {
      return Optional.empty();
    }
    long dots = host.chars().filter(one -> one == '.').count();
    List<String> searches = ApiFields.texts(spec().at("/dnsConfig/searches"));
    String needed =
        dots == 0 ? workload.namespace() + ".svc." : host.endsWith(".svc") ? "cluster." : "svc.";
    if (policy().equals("None") && searches.stream().noneMatch(one -> one.startsWith(needed))) {
      return Optional.of(
          new Flaw("searches", "dnsPolicy None, dnsConfig.searches " + searches, false));
    }
    // musl does not use the search list for a name with at least so many dots.
    int ndots =
        ApiFields.list(spec().at("/dnsConfig/options")).stream()
            .filter(one -> one.path("name").asText().equals("ndots"))
            .map(one -> one.path("value").asInt(1))
            .findFirst()
            .orElse(policy().equals("None") ? 1 : 5);
    return dots >= ndots
        ? Optional.of(new Flaw("ndots", "dnsConfig.options ndots:" + ndots, false))
        : Optional.empty();
  }

  /** Some resolvers ask all servers at once, and take the first answer. */
  private Optional<Flaw> ofFurtherServers() {
    return nameservers().stream().allMatch(this::isOfTheCluster)
        ? Optional.empty()
        : Optional.of(new Flaw("nameservers", "dnsConfig.nameservers " + nameservers(), false));
  }

  private boolean isOfTheCluster(String server) {
    return CACHE.matcher(server).matches()
        || cluster
            .find("Service", ClusterNames.NAMESPACE, ClusterNames.SERVICE)
            .filter(dns -> dns.text("/spec/clusterIP").equals(server))
            .isPresent();
  }
}
