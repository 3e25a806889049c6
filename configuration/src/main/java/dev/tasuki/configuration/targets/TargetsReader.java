package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.CrossReferences.Kind;
import dev.tasuki.configuration.TasukiConfiguration.Account;
import dev.tasuki.configuration.TasukiConfiguration.Cluster;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.configuration.ValueForms;
import dev.tasuki.configuration.WorkerSettings;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads {@code clusters} and {@code accounts}. */
public final class TargetsReader {
  private static final String KEY_ID = "access-key-id";
  private static final String KEY = "secret-access-key";
  private static final ValueForm<String> ACCOUNT_ID =
      ValueForm.matching("\\d{12}", "account id", "write its twelve digits, in quotes");

  private static final ValueForm<String> UNIT =
      ValueForm.matching(
          "[^/]{1,128}(?:/[^/]{1,128}){0,4}",
          "organizational unit",
          "write its path below the root, such as \"Workloads/Prod\"");

  private final SortedMap<String, String> units = new TreeMap<>();
  private final Environments environments;
  private final SortedSet<String> forDrills = new TreeSet<>();

  public TargetsReader(Environments environments) {
    this.environments = environments;
  }

  public SortedMap<String, Account> accounts(Binder root) {
    root.declare("accounts", Kind.ACCOUNT);
    return root.named("accounts", "an account", "the account ", this::account);
  }

  private Account account(String name, Binder in) {
    Account account =
        new Account(
            name,
            environment(name, in),
            in.required("id", ACCOUNT_ID).orElse(""),
            in.value("owner", Kind.GROUP).orElse(""),
            in.requiredValues("regions", ValueForms.REGION),
            in.value("endpoint", ValueForms::url),
            in.value(KEY_ID, ValueForms.secret(KEY_ID)),
            in.value(KEY, ValueForms.secret(KEY)),
            pool(in),
            in.optional("read", AccountRightsReader::role),
            in.optional("change", AccountRightsReader::role),
            AccountRightsReader.limits(in));
    AccountRightsReader.check(account, in);
    in.value("unit", UNIT).ifPresent(unit -> units.put(name, unit));
    in.refuseEmpty(
        "regions",
        "the account " + name + " has no region",
        "write at least one, such as [ap-northeast-1]");
    if (in.has(KEY_ID) != in.has(KEY)) {
      in.refuse(
          in.yaml().place(),
          "the account " + name + " has one of \"access-key-id\" and \"secret-access-key\"",
          "write both, or none to use the default identity");
    }
    return account;
  }

  public SortedMap<String, Cluster> clusters(Binder root, SortedMap<String, Account> accounts) {
    for (Entry entry : root.yaml().entries("clusters")) {
      if (root.references().declared(Kind.ACCOUNT, entry.name())) {
        root.refuse(
            entry.key().place(),
            "\"" + entry.name() + "\" is an account as well",
            "a target's name stands for one thing; rename one of the two");
      }
    }
    root.declare("clusters", Kind.CLUSTER);
    return root.named(
        "clusters", "a cluster", "the cluster ", (name, in) -> cluster(name, in, accounts));
  }

  private Cluster cluster(String name, Binder in, SortedMap<String, Account> accounts) {
    String account = in.value("account", Kind.ACCOUNT).orElse("");
    Optional<String> ofAccount =
        Optional.ofNullable(accounts.get(account))
            .flatMap(found -> found.regions().stream().findFirst());
    String region = in.value("region", ValueForms.REGION).or(() -> ofAccount).orElse("");
    ClusterAccess access = AccessReader.reading(name, in, region);
    String environment = environment(name, in);
    if (forDrills.contains(account) && !forDrills.contains(name)) {
      in.refuse(
          "account",
          "%s is marked for drills, and its cluster %s is not".formatted(account, name),
          "a drill on an account reaches all that is in it; mark both, or only the clusters");
    }
    return new Cluster(
        name,
        environment,
        account,
        region,
        in.value("owner", Kind.GROUP).orElse(""),
        access,
        AccessReader.changing(name, in, access),
        pool(in),
        in.values("may-change", TargetsReader::guarded),
        in.value("eks-name", ValueForms.EKS_NAME).or(() -> AccessReader.eksName(access.login())));
  }

  /** Account → its organizational unit, of those that were read so far and name one. */
  public SortedMap<String, String> units() {
    return units;
  }

  /** Those that were read so far and are marked for drills. */
  public SortedSet<String> forDrills() {
    return forDrills;
  }

  private String environment(String name, Binder in) {
    String environment = environments.read(in.yaml());
    if (in.yaml().bool("drills").orElse(false)) {
      if (environment.equals(Environments.PRODUCTION)) {
        in.refuse(
            "drills",
            "%s is in production, and is marked for drills".formatted(name),
            "drills break things; mark a cluster or account of another environment");
      }
      forDrills.add(name);
    }
    return environment;
  }

  private static Optional<Guarded> guarded(Scalar value, Binder in) {
    Optional<Guarded> known = Guarded.of(value.text());
    if (known.isEmpty()) {
      in.refuse(
          value.place(),
          "\"%s\" is nothing that is guarded in a cluster".formatted(value.text()),
          "known: " + String.join(", ", Guarded.words()));
    }
    return known;
  }

  private static Optional<String> pool(Binder in) {
    return in.value("pool", ValueForms.POOL)
        .filter(pool -> !pool.equals(WorkerSettings.DEFAULT_POOL));
  }
}
