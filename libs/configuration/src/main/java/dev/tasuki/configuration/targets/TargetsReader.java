package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads {@code clusters} and {@code accounts}. */
public final class TargetsReader {
  private static final String KEY_ID = "access-key-id";
  private static final String KEY = "secret-access-key";
  private static final ValueForm<String> ACCOUNT_ID =
      ValueForms.matching("\\d{12}", Text.of("noun.account-id"), Text.of("write.digits"));

  private static final ValueForm<String> UNIT =
      ValueForms.matching(
          "[^/]{1,128}(?:/[^/]{1,128}){0,4}",
          Text.of("noun.unit"),
          Text.of("account.unit-path.hint", "Workloads/Prod"));

  private final SortedMap<String, String> units = new TreeMap<>();
  private final Environments environments;
  private final SortedSet<String> forDrills = new TreeSet<>();

  public TargetsReader(Environments environments) {
    this.environments = environments;
  }

  public SortedMap<String, Account> accounts(Binder root) {
    root.declare("accounts", Kind.ACCOUNT);
    return root.named(
        "accounts",
        Text.of("noun.account"),
        name -> Text.of("subject.account", name),
        this::account);
  }

  private Account account(String name, Binder in) {
    Account account =
        new Account(
            name,
            environment(name, in),
            in.required("id", ACCOUNT_ID).orElse(""),
            in.value("owner", ValueForms.declared(Kind.GROUP)).orElse(""),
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
        Text.of("account.no-region", name),
        Text.of("account.no-region.hint", "[ap-northeast-1]"));
    if (in.has(KEY_ID) != in.has(KEY)) {
      in.refuse(
          in.yaml().place(),
          Text.of("account.half-of-pair", name, "access-key-id", "secret-access-key"),
          Text.of("account.half-of-pair.hint"));
    }
    return account;
  }

  public SortedMap<String, ClusterSettings> clusters(
      Binder root, SortedMap<String, Account> accounts) {
    for (Entry entry : root.yaml().entries("clusters")) {
      if (root.references().declared(Kind.ACCOUNT, entry.name())) {
        root.refuse(
            entry.key().place(),
            Text.of("target.name-taken", entry.name()),
            Text.of("target.name-taken.hint"));
      }
    }
    root.declare("clusters", Kind.CLUSTER);
    return root.named(
        "clusters",
        Text.of("noun.cluster"),
        name -> Text.of("subject.cluster", name),
        (name, in) -> cluster(name, in, accounts));
  }

  private ClusterSettings cluster(String name, Binder in, SortedMap<String, Account> accounts) {
    String account = in.value("account", ValueForms.declared(Kind.ACCOUNT)).orElse("");
    Optional<String> ofAccount =
        Optional.ofNullable(accounts.get(account))
            .flatMap(found -> found.regions().stream().findFirst());
    String region = in.value("region", ValueForms.REGION).or(() -> ofAccount).orElse("");
    ClusterAccess access = AccessReader.reading(name, in, region);
    String environment = environment(name, in);
    if (forDrills.contains(account) && !forDrills.contains(name)) {
      in.refuse(
          "account",
          Text.of("drills.cluster-unmarked", account, name),
          Text.of("drills.cluster-unmarked.hint"));
    }
    Optional<String> eksName =
        in.value("eks-name", ValueForms.EKS_NAME).or(() -> AccessReader.eksName(access.login()));
    Optional<String> arn =
        Optional.ofNullable(accounts.get(account))
            .flatMap(found ->
                eksName.map(
                    eks -> "arn:aws:eks:%s:%s:cluster/%s".formatted(region, found.id(), eks)));
    return new ClusterSettings(
        name,
        environment,
        account,
        region,
        in.value("owner", ValueForms.declared(Kind.GROUP)).orElse(""),
        access,
        AccessReader.changing(name, in, access),
        pool(in),
        in.values("may-change", TargetsReader::guarded),
        eksName,
        ArgoCdReader.read(
            name, Stream.concat(access.endpoint().stream(), arn.stream()).toList(), in));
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
            "drills", Text.of("drills.in-production", name), Text.of("drills.in-production.hint"));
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
          Text.of("policy.not-guarded", value.text()),
          Text.of("policy.not-guarded.hint", String.join(", ", Guarded.words())));
    }
    return known;
  }

  private static Optional<String> pool(Binder in) {
    return in.value("pool", Pools.NAME).filter(pool -> !pool.equals(Pools.DEFAULT));
  }
}
