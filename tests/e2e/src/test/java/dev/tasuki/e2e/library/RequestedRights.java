package dev.tasuki.e2e.library;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Wildcards;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.iam.FurtherRights;
import dev.tasuki.runbook.iam.IdentityRights;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.iam.RequestText;
import dev.tasuki.runbook.iam.ResourceArns;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.aws.AwsRequest;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.values.json.Json;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares what a worker asks from now on with what {@code tasuki permissions} gives a runbook. */
final class RequestedRights {
  /** Rights that an action needs only in some cases. */
  private static final List<String> IN_OTHER_CASES =
      List.of(
          // The workload is of another kind.
          "patch (daemonsets|deployments|statefulsets).*",
          // The API server asks for it when an apply creates the quota.
          "create resourcequotas",
          // A restart finds pods that fail.
          "delete pods",
          // Pods are resized in place.
          "patch pods/resize",
          // Flux deploys it, not Argo CD.
          "patch gitrepositories",
          // The route is one of the Gateway API.
          "patch httproutes",
          // The API server asks for it when a server-side apply, a patch, creates one.
          "create (networkpolicies|deployments|persistentvolumeclaims|peerauthentications|volumesnapshot.*)",
          "create (backups|persistentvolumes|\\w+webhookconfigurations)",
          // The snapshots are to be locked.
          "ec2:LockSnapshot",
          // The group that isolates was closed before, and has to be opened to cut connections.
          "ec2:AuthorizeSecurityGroupEgress",
          // The add-on has a role.
          "iam:PassRole",
          // The principal is a role.
          "iam:PutRolePolicy");

  /**
   * A diagnosis and a preview look for controllers, and go on without those that they may not read.
   */
  private static final Set<String> OPTIONAL =
      Set.of(
          "list rollouts",
          "list canaries",
          "list scaledobjects",
          "list horizontalpodautoscalers",
          "get applications",
          "list applications",
          "get applicationsets",
          "get kustomizations",
          "get helmreleases",
          "get gitrepositories");

  private final Sandbox sandbox;
  private final RealCluster cluster;
  private final CheckedRunbook runbook;
  private final LeastRights aws;
  private final Set<AwsRequest> earlier = Collections.newSetFromMap(new IdentityHashMap<>());

  /** {@code started} has the runbook, and those that run beside it. */
  RequestedRights(Sandbox sandbox, CheckedRunbook runbook, List<CheckedRunbook> started) {
    this.sandbox = sandbox;
    this.cluster = (RealCluster) sandbox.kubernetes();
    this.runbook = runbook;
    TasukiConfiguration configuration =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    this.aws =
        new LeastRights(
            configuration,
            configuration.accounts().firstEntry().getValue(),
            started.stream().map(CheckedRunbook::pin).toList());
    earlier.addAll(sandbox.aws().requests());
    cluster.requestedRights().clear();
  }

  /** What the API server refused, and what the policy of the role that signed does not allow. */
  List<String> denied() {
    return Stream.concat(
            cluster.requestedRights().entrySet().stream()
                .filter(right -> !right.getValue() && !isOptional(right.getKey()))
                .map(Map.Entry::getKey),
            requests()
                .flatMap(request ->
                    actions(request)
                        .filter(action -> !allowed(request, action))
                        .map(action -> action.action() + " as " + caller(request))))
        .distinct()
        .toList();
  }

  /** A scale also marks its workload if it may, so that a revert is noticed. */
  private boolean isOptional(String right) {
    return OPTIONAL.contains(right)
        || (right.matches("patch (deployments|statefulsets)")
            && runbook.calls().stream().anyMatch(call -> call.action().equals("kubernetes.scale")));
  }

  private SortedSet<String> used() {
    SortedSet<String> used = new TreeSet<>(cluster.requestedRights().keySet());
    for (AwsRequest request : requests().toList()) {
      for (AwsOperation.IamAction action : actions(request).toList()) {
        used.add(action.action());
        // AWS checks these along with it.
        used.addAll(
            FurtherRights.of(action.action(), RequestText.in(Json.tree(request.parameters()))));
      }
    }
    return used;
  }

  /** Rights to change that the run did not use, and that no step beside its way explains. */
  List<String> superfluous(RunView run) {
    Map<String, Boolean> allRan =
        run.steps().stream()
            .collect(
                Collectors.toMap(
                    StepView::action, step -> step.state() == StepState.DONE, Boolean::logicalAnd));
    Set<String> explained = used();
    runbook.calls().stream()
        .filter(
            call -> call.action().equals("aws.call") || !allRan.getOrDefault(call.action(), false))
        .flatMap(call -> call.permissions().stream())
        .flatMap(RequestedRights::names)
        .forEach(explained::add);
    return Stream.concat(
            ClusterRoles.of(runbook.calls()).change().stream().flatMap(RequestedRights::names),
            aws.change().direct().stream().flatMap(statement -> statement.actions().stream()))
        .filter(right ->
            !explained.contains(right) && IN_OTHER_CASES.stream().noneMatch(right::matches))
        .distinct()
        .sorted()
        .toList();
  }

  /** An IAM action stands also for those that AWS checks along with it. */
  private static Stream<String> names(Permission permission) {
    return switch (permission) {
      case Permission.Rbac rule -> rule.verbs().stream().map(verb -> verb + " " + rule.resource());
      case Permission.Iam iam ->
          Stream.of(
                  List.of(iam.action()),
                  FurtherRights.of(iam.action(), RequestText.in(Map.of("serviceNamespace", "*"))),
                  AwsServices.iamAction(iam.action())
                      .map(AwsOperation.IamAction::dependent)
                      .orElse(List.of()))
              .flatMap(List::stream);
      case Permission.SlackScope _, Permission.Integration _ -> Stream.empty();
    };
  }

  /** Another runbook that the same alert started has sessions of another name. */
  private Stream<AwsRequest> requests() {
    return sandbox.aws().requests().stream()
        .filter(request -> !earlier.contains(request) && !request.service().equals("sts"))
        .filter(request ->
            !caller(request).contains("@")
                || caller(request).contains("/" + runbook.definition().id() + "."));
  }

  private String caller(AwsRequest request) {
    return sandbox.aws().caller(request);
  }

  private static Stream<AwsOperation.IamAction> actions(AwsRequest request) {
    String service =
        Map.of("config", "configservice", "s3", "s3api")
            .getOrDefault(request.service(), request.service());
    return AwsServices.find(request.service())
        .orElseGet(() -> AwsServices.of(service))
        .operation(request.action())
        .iam()
        .stream()
        .filter(action -> !addsDeleteMarker(request) || action.action().equals("s3:DeleteObject"));
  }

  /** For that S3 does not ask for the right to delete a version. */
  private static boolean addsDeleteMarker(AwsRequest request) {
    return request.operation().equals("s3:DeleteObject") && !request.parameters().has("VersionId");
  }

  /** Resources are compared where the parameters name them. */
  private boolean allowed(AwsRequest request, AwsOperation.IamAction action) {
    IdentityRights identity =
        caller(request).contains("/tasuki-change/")
            ? aws.change()
            : caller(request).contains("/tasuki-read/") ? aws.read() : aws.worker();
    List<String> given =
        identity.direct().stream()
            .filter(statement -> statement.actions().contains(action.action()))
            .flatMap(statement -> statement.resources().stream())
            .toList();
    return !given.isEmpty()
        && new ResourceArns("aws", request.region(), request.account())
            .of(action, RequestText.in(Json.tree(request.parameters()))).stream()
                .filter(arn -> !arn.endsWith("*"))
                .allMatch(arn -> given.stream().anyMatch(pattern -> Wildcards.fits(pattern, arn)));
  }
}
