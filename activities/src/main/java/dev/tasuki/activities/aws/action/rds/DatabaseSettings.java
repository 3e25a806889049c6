package dev.tasuki.activities.aws.action.rds;

import dev.tasuki.activities.aws.call.AwsAnswer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a restored database takes over from its source, as parameters of the requests that make it.
 */
final class DatabaseSettings {
  /** The paths of parameters that have a different name in the description of a database. */
  private static final Map<String, String> PATHS =
      Map.of(
          "vpcSecurityGroupIds", "vpcSecurityGroups.vpcSecurityGroupId",
          "enableCloudwatchLogsExports", "enabledCloudwatchLogsExports",
          "enableIAMDatabaseAuthentication", "iamDatabaseAuthenticationEnabled",
          "dbParameterGroupName", "dbParameterGroups.dbParameterGroupName",
          "dbClusterParameterGroupName", "dbClusterParameterGroup",
          "optionGroupName", "optionGroupMemberships.optionGroupName");

  private static final Set<String> LISTS =
      Set.of("vpcSecurityGroupIds", "enableCloudwatchLogsExports");

  /** Settings that a restore may not carry over. */
  private static final List<String> COMPARED =
      List.of(
          "associatedRoles",
          "backupRetentionPeriod",
          "customEndpoints",
          "domainMemberships",
          "engineVersion",
          "iops",
          "maxAllocatedStorage",
          "monitoringInterval",
          "performanceInsightsEnabled",
          "preferredBackupWindow",
          "preferredMaintenanceWindow",
          "readReplicaDBInstanceIdentifiers",
          "readReplicaIdentifiers",
          "storageThroughput");

  /**
   * The IOPS of a gp3 volume that is too small for RDS to accept IOPS and throughput as parameters.
   */
  private static final long BASELINE_IOPS = 3_000;

  private DatabaseSettings() {}

  static SortedMap<String, Object> of(DatabaseKind kind, AwsAnswer source) {
    SortedMap<String, Object> settings =
        take(
            source,
            "vpcSecurityGroupIds",
            "enableCloudwatchLogsExports",
            "enableIAMDatabaseAuthentication",
            "deletionProtection",
            "copyTagsToSnapshot",
            "networkType",
            "storageType");
    boolean instance = kind == DatabaseKind.INSTANCE;
    source
        .find(instance ? "dbSubnetGroup.dbSubnetGroupName" : "dbSubnetGroup")
        .ifPresent(name -> settings.put("dbSubnetGroupName", name));
    source.find(instance ? "endpoint.port" : "port").ifPresent(port -> settings.put("port", port));
    settings.putAll(
        instance
            ? take(
                source,
                "dbInstanceClass",
                "dbParameterGroupName",
                "optionGroupName",
                "multiAZ",
                "publiclyAccessible",
                "autoMinorVersionUpgrade")
            : take(source, "dbClusterParameterGroupName", "serverlessV2ScalingConfiguration"));
    if (makesItsInstances(source)) {
      settings.putAll(take(source, "dbClusterInstanceClass", "publiclyAccessible"));
    }
    // A default group belongs to one engine version, and a snapshot may have another.
    settings.values().removeIf(value -> value.toString().matches("default[:.].*"));
    String storage = source.text("storageType");
    if (storage.startsWith("io")) {
      settings.putAll(take(source, "iops"));
    } else if (storage.equals("gp3") && source.number("iops") > BASELINE_IOPS) {
      settings.putAll(instance ? take(source, "iops", "storageThroughput") : take(source, "iops"));
    }
    return settings;
  }

  /** A Multi-AZ DB cluster does, and Aurora does not. */
  static boolean makesItsInstances(AwsAnswer cluster) {
    return !cluster.text("dbClusterInstanceClass").isEmpty();
  }

  static SortedMap<String, Object> ofMember(AwsAnswer instance) {
    return take(
        instance,
        "engine",
        "dbInstanceClass",
        "dbParameterGroupName",
        "publiclyAccessible",
        "autoMinorVersionUpgrade",
        "promotionTier");
  }

  static List<String> differences(DatabaseKind kind, AwsAnswer source, AwsAnswer restored) {
    Map<String, Object> got = of(kind, restored);
    Set<String> names = new TreeSet<>();
    of(kind, source).entrySet().stream()
        .filter(one -> !one.getValue().equals(got.get(one.getKey())))
        .forEach(one -> names.add(one.getKey()));
    COMPARED.stream()
        .filter(path -> !source.values(path).equals(restored.values(path)))
        .forEach(names::add);
    if (!managedSecret(source).isEmpty()) {
      names.add("masterUserSecret");
    }
    if (hasIamLogins(source)) {
      names.add("resourceId");
    }
    return List.copyOf(names);
  }

  /** The ARN of the secret that RDS rotates, or empty. It follows no copy and no name. */
  static String managedSecret(AwsAnswer database) {
    return database.text("masterUserSecret.secretArn");
  }

  /** Policies for those name the resource id, which a copy does not inherit. */
  static boolean hasIamLogins(AwsAnswer database) {
    return database.bool("iamDatabaseAuthenticationEnabled");
  }

  private static SortedMap<String, Object> take(AwsAnswer source, String... parameters) {
    SortedMap<String, Object> taken = new TreeMap<>();
    for (String parameter : parameters) {
      String path = PATHS.getOrDefault(parameter, parameter);
      source
          .find(path)
          .ifPresent(value ->
              taken.put(
                  parameter,
                  LISTS.contains(parameter)
                      ? source.texts(path).stream().sorted().toList()
                      : value));
    }
    return taken;
  }
}
