package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsOperation.IamAction;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.PresentRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.incidents.drill.Inject;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.start.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The least that some runbooks need in one account, by identity. */
public final class LeastRights {
  private static final String PASS_ROLE = "iam:PassRole";
  static final String DOCTOR = "tasuki doctor";

  private final Account account;
  private final ResourceArns arns;
  private final NamedScope scope;
  private final SystemRights systems;
  private final RunnerRights runners;
  private final IdentityRights read = new IdentityRights();
  private final IdentityRights change = new IdentityRights();

  public LeastRights(
      TasukiConfiguration configuration, Account account, List<PinnedRunbook> runbooks) {
    this(configuration, account);
    List<Target> targets = new TargetLookup(configuration).all();
    for (PinnedRunbook runbook : runbooks) {
      RunnerCalls.runnersOf(runbook, configuration.runners())
          .forEach(runner -> runners.add(runner, targets, runbook.definition().id()));
      // Nobody is to write or delete logs where no drill can be.
      if (runbook.definition().id().equals(Inject.PLANTS_LOGS)
          && !configuration.incidents().forDrills(account.name())) {
        continue;
      }
      AccountCalls.of(
              runbook, configuration.catalogue(), account, configuration.clusters().values())
          .forEach(call -> add(call, runbook.definition().id()));
    }
    systems.addOutsideRunbooks();
    allowRings(configuration);
    complete(configuration);
  }

  private LeastRights(TasukiConfiguration configuration, Account account) {
    this.account = account;
    scope = new NamedScope(account);
    List<String> regions = AccountScope.regions(account, configuration.clusters().values());
    arns =
        new ResourceArns(
            account.partition(), regions.size() == 1 ? regions.getFirst() : "*", account.id());
    systems =
        new SystemRights(
            configuration, account, read, account.changeable() ? change : new IdentityRights());
    runners = new RunnerRights(account, read, systems.change());
  }

  /** What these calls and runners of one-off runs need, and the check of their rights. */
  public static LeastRights ofOneOff(
      TasukiConfiguration configuration,
      Account account,
      List<WrittenCall> calls,
      List<Runner> runners) {
    LeastRights rights = new LeastRights(configuration, account);
    List<Target> targets = new TargetLookup(configuration).all();
    runners.forEach(runner -> rights.runners.add(runner, targets, OneOff.ID));
    calls.forEach(call -> rights.add(call, OneOff.ID));
    rights.complete(configuration);
    return rights;
  }

  /** Adds what follows from the changes, and the right to simulate the roles. */
  private void complete(TasukiConfiguration configuration) {
    for (String action : change.actions()) {
      LimitReads.before(action, account.limits())
          .forEach(needed ->
              change
                  .neededBy(action)
                  .forEach(runbook -> read.allow(needed, ResourceArns.ANY, runbook)));
    }
    read.allow(
        "iam:SimulatePrincipalPolicy",
        account.read().isPresent() ? roles() : ResourceArns.ANY,
        DOCTOR);
    if (account.read().isEmpty()) {
      read.allow("iam:GetRole", ResourceArns.ANY, DOCTOR);
    }
    denyProtected(AccountScope.roles(account, configuration.clusters().values()));
  }

  private void allowRings(TasukiConfiguration configuration) {
    TargetLookup targets = new TargetLookup(configuration);
    for (Ring ring : configuration.rings().values()) {
      if (ring.organization().equals(Optional.of(account.name()))) {
        Stream.of(
                "ListRoots",
                "ListOrganizationalUnitsForParent",
                "ListAccountsForParent",
                "ListParents")
            .forEach(operation ->
                read.allow("organizations:" + operation, ResourceArns.ANY, "ring " + ring.name()));
      }
      if (ring.waves().stream()
          .flatMap(wave -> wave.targets().stream())
          .flatMap(name -> targets.find(name).stream())
          .filter(target -> target.account().equals(account.name()))
          .flatMap(target -> ring.signal(target, configuration.systems()).stream())
          .anyMatch(Ring.Signal.CLOUDWATCH::equals)) {
        read.allow("cloudwatch:DescribeAlarms", ResourceArns.ANY, "ring " + ring.name());
      }
    }
  }

  public Account account() {
    return account;
  }

  public IdentityRights read() {
    return read;
  }

  public IdentityRights change() {
    return change;
  }

  /** What the worker's own identity needs to assume the roles. */
  public IdentityRights worker() {
    IdentityRights worker = new IdentityRights();
    Stream.of("sts:AssumeRole", "sts:SetSourceIdentity", "sts:TagSession")
        .forEach(action -> worker.allow(action, roles(), DOCTOR));
    return worker;
  }

  private List<String> roles() {
    return AccountScope.roles(account, List.of());
  }

  private void add(WrittenCall call, String runbook) {
    systems.add(call, runbook);
    if (!call.here()) {
      return;
    }
    if (call.facts().action().equals("aws.call")) {
      addOperation(call, runbook);
      return;
    }
    List<String> actions =
        call.facts().permissions().stream()
            .flatMap(needed ->
                needed instanceof Permission.Iam iam ? Stream.of(iam.action()) : Stream.empty())
            .toList();
    IdentityRights acting = acting(call);
    List<RequestText> texts = RequestText.in(call.inputs());
    for (String name : actions) {
      IamAction action = known(name);
      if (call.facts().own()) {
        allowDeclared(acting, action, runbook);
      } else if (name.startsWith("kms:")
          || (call.facts().action().startsWith("aws.athena.") && !name.startsWith("athena:"))) {
        acting.allowByService(name);
      } else if (name.equals(PASS_ROLE) && actions.contains("scheduler:UpdateSchedule")) {
        acting.allow(PASS_ROLE, List.of(scope.principal("role/*")), passedTo("scheduler"), runbook);
      } else if (name.equals(PASS_ROLE)) {
        passRole(acting, changed(call), runbook);
      } else if (!action.access().orElse("").matches("List|Read")) {
        allow(acting, action, changed(call), runbook);
      } else {
        allow(read, action, name.contains("Simulate") ? List.of() : texts, runbook);
        // The identity that copies an object also needs to read it.
        if (name.startsWith("s3:GetObject")) {
          allow(acting, action, texts, runbook);
        }
      }
    }
  }

  /**
   * Grants what a plug-in declares. Only its code knows what its inputs mean, so they narrow no
   * resource. Its preview and probe use the identity that reads.
   */
  private void allowDeclared(IdentityRights acting, IamAction action, String runbook) {
    allow(acting, action, List.of(), runbook);
    boolean reads =
        action
            .access()
            .map(access -> access.matches("List|Read"))
            .orElseGet(() -> action.action().matches(".*:(Describe|Get|List).*"));
    if (reads) {
      allow(read, action, List.of(), runbook);
    }
  }

  private void allow(
      IdentityRights identity, IamAction action, List<RequestText> texts, String runbook) {
    List<String> named = resources(action, texts);
    List<String> resources = named.equals(ResourceArns.ANY) ? scope.of(action) : named;
    identity.allow(
        action.action(), resources, scope.condition(action.action(), resources), runbook);
    FurtherRights.of(action.action(), texts)
        .forEach(further -> identity.allow(further, ResourceArns.ANY, runbook));
  }

  /** The inputs of a typed action, named as the parameters that they become. */
  private static List<RequestText> changed(WrittenCall call) {
    if (call.facts().action().equals("aws.eks.update-addon")) {
      Map<String, Object> params = new TreeMap<>(call.inputs());
      params.put("serviceAccountRoleArn", "*");
      return RequestText.in(params);
    }
    if (!call.facts().action().equals("aws.rds.cut-over")) {
      return RequestText.in(call.inputs());
    }
    List<Object> names =
        Stream.of("name", "replacement", "retired")
            .map(input -> call.inputs().getOrDefault(input, "*"))
            .toList();
    return RequestText.in(Map.of("dbInstanceIdentifier", names, "dbClusterIdentifier", names));
  }

  /**
   * The identity that needs the call's permissions. Change permissions are discarded for a
   * read-only account.
   */
  private IdentityRights acting(WrittenCall call) {
    if (!call.facts().risk().changes()) {
      return read;
    }
    return account.changeable() ? change : new IdentityRights();
  }

  private void addOperation(WrittenCall call, String runbook) {
    AwsService service = AwsServices.of(String.valueOf(call.inputs().get("service")));
    String operation = String.valueOf(call.inputs().get("operation"));
    Object params = call.inputs().getOrDefault("params", Map.of());
    request(acting(call), service.operation(operation), params, runbook);
    ReviewedRow row = service.row(operation);
    Stream.of(
            row.facts().map(ReviewedRow.FactsRead::read),
            PresentRead.of(service, operation),
            row.probe().map(ReviewedRow.EffectRead::read))
        .flatMap(Optional::stream)
        .forEach(look ->
            request(
                read,
                service.operation(look.operation()),
                AccountCalls.patterns(look.with(), Map.of("params", params)),
                runbook));
  }

  private void request(
      IdentityRights identity, AwsOperation operation, Object params, String runbook) {
    // Parameters that are one expression may hold anything.
    List<RequestText> texts =
        RequestText.in(params instanceof Map ? params : Map.of("tags", "*", "role", "*"));
    // The reference does not say that an update of an add-on passes its role.
    if (operation.name().equals("UpdateAddon")) {
      passRole(identity, texts, runbook);
    }
    for (IamAction action : operation.iam()) {
      allow(identity, action, texts, runbook);
      String prefix = action.action().replaceFirst(":.*", ":");
      for (String dependent : action.dependent()) {
        if (dependent.equals(PASS_ROLE)
            && prefix.equals("backup:")
            && texts.stream()
                .anyMatch(text -> text.passesRole() && !text.value().startsWith("arn:"))) {
          identity.allow(
              PASS_ROLE, List.of(scope.principal("role/*")), passedTo("backup"), runbook);
        } else if (dependent.equals(PASS_ROLE)) {
          passRole(identity, texts, runbook);
        } else if (!dependent.startsWith(prefix)) {
          identity.allowByService(dependent);
        } else if (!dependent.contains("Tag")
            || texts.stream().anyMatch(RequestText::isTag)
            || action.action().matches("rds:(Create|Copy|Restore).*")) {
          allow(identity, known(dependent), texts, runbook);
        }
      }
    }
  }

  private static Map<String, Object> passedTo(String... services) {
    return Map.of(
        "StringEquals",
        Map.of(
            "iam:PassedToService",
            Stream.of(services).map(service -> service + ".amazonaws.com").toList()));
  }

  /** Only where an input names a role, since this right can lead to any other. */
  private void passRole(IdentityRights identity, List<RequestText> texts, String runbook) {
    for (RequestText role : texts.stream().filter(RequestText::passesRole).toList()) {
      boolean named = role.value().matches("arn:[a-z-]+:iam::[\\d*]+:role/[\\w+=,.@/*-]+");
      if (!named && role.field().equals("serviceaccountrolearn")) {
        identity.allow(
            PASS_ROLE, List.of(scope.principal("role/*")), passedTo("eks", "pods.eks"), runbook);
      } else {
        identity.allow(PASS_ROLE, List.of(named ? role.value() : "*"), runbook);
      }
    }
  }

  private List<String> resources(IamAction action, List<RequestText> texts) {
    // A principal is a user or a role, and the action for the other kind is not needed.
    return texts.stream()
        .filter(text ->
            action.action().startsWith("iam:")
                && text.field().equals("principal")
                && text.value().matches("arn:[a-z-]+:iam::[\\d*]+:(role|user)/[\\w+=,.@/*-]+"))
        .findFirst()
        .map(principal ->
            action.action().contains(principal.value().contains(":role/") ? "User" : "Role")
                ? List.<String>of()
                : List.of(principal.value()))
        .orElseGet(() -> arns.of(action, texts));
  }

  private static IamAction known(String action) {
    return AwsServices.iamAction(action)
        .orElseGet(() -> new IamAction(action, Optional.empty(), List.of(), List.of()));
  }

  /**
   * Repeats the account's limits as deny statements, so that AWS enforces them even if a worker
   * does not.
   */
  private void denyProtected(List<String> ownRoles) {
    if (!change.actions().isEmpty()) {
      IamStatement.denyProtected(ResourceArns.ANY, account.limits()).forEach(change::deny);
    }
    List<String> ofIam =
        change.actions().stream().filter(action -> action.startsWith("iam:")).toList();
    if (ofIam.isEmpty()) {
      return;
    }
    String iam = "arn:%s:iam::%s:".formatted(account.partition(), account.id());
    List<String> kept = new ArrayList<>(ownRoles);
    kept.add(iam + "policy" + RoleTemplates.POLICY_PATH + "*");
    for (String name : account.limits().breakGlass()) {
      Stream.of("role/", "role/*/", "user/", "user/*/", "group/", "group/*/")
          .forEach(kind -> kept.add(iam + kind + name));
    }
    change.deny(new IamStatement(false, ofIam, kept, Map.of()));
  }
}
