package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One team's outage: the steps of which the cases are made, from the bad commit to the next
 * release.
 */
final class Outage {
  static final String AUTHOR = "chen";
  static final String SUBJECT = "Tune the api";

  static final int CUSTOMERS = 4;

  /** What was said untruly beside the real tools, and is true in none of the cases. */
  private static final List<String> UNTRUE =
      List.of(
          "Nobody knows whether",
          "pause that before",
          "No longer in Git: Job",
          "is Synced. If that is OutOfSync",
          "spec.revisionHistoryLimit",
          "spec.strategy");

  private final TeamShop shop;
  private final TeamRepository repository;
  private final Deployer deployer;
  private final OnCall onCall;
  private final Map<String, String> values = new TreeMap<>(ShopFiles.FIRST);
  private String badCommit = "";

  Outage(TeamShop shop, TeamRepository repository, Deployer deployer, OnCall onCall) {
    this.shop = shop;
    this.repository = repository;
    this.deployer = deployer;
    this.onCall = onCall;
  }

  TeamShop shop() {
    return shop;
  }

  TeamRepository repository() {
    return repository;
  }

  Deployer deployer() {
    return deployer;
  }

  OnCall onCall() {
    return onCall;
  }

  String badCommit() {
    return badCommit;
  }

  /** Deploys the first release, with these values in place of the usual ones. */
  void open(Map<String, String> change) throws IOException {
    commit("dana", "Open the shop", change);
    deployer.install();
    shop.awaitValues(values);
  }

  /** Opens a shop that works, and waits until the tool has nothing left to do. */
  void openAndServe(Map<String, String> change) throws IOException {
    open(change);
    shop.awaitCustomers(CUSTOMERS, true);
    deployer.reconcile();
  }

  /** Commits a change, and has it deployed without waiting for that. */
  String release(String author, String subject, Map<String, String> change) throws IOException {
    String commit = commit(author, subject, change);
    deployer.deliver();
    return commit;
  }

  /** Brings the fault about, and gives the labels of the alert that it raises. */
  Map<String, String> begin(ShopFault fault) throws IOException {
    if (fault == ShopFault.RAISE) {
      open(fault.change());
      badCommit = repository.head();
    } else {
      openAndServe(Map.of());
      badCommit = release(AUTHOR, SUBJECT, fault.change());
      shop.awaitValues(values);
    }
    return switch (fault) {
      case IMAGE -> awaitStuckRollout();
      case MEMORY, RAISE -> awaitCrashLoop();
      case CONFIG, SELECTOR, REPLICAS -> awaitErrors();
    };
  }

  /** Waits for a symptom, and gives the labels of its alert. */
  Map<String, String> awaitAlert(String symptom) {
    return switch (symptom) {
      case "stuck" -> awaitStuckRollout();
      case "crashes" -> awaitCrashLoop();
      case "errors" -> awaitErrors();
      default -> throw new IllegalArgumentException("no symptom is called " + symptom);
    };
  }

  Map<String, String> awaitErrors() {
    shop.awaitCustomers(2 * CUSTOMERS, false);
    return Map.of("alertname", "HighErrorRate", "namespace", shop.name(), "service", "frontend");
  }

  /** Sends the alert, and follows the proposals to the first approval request. */
  RunView respondTo(Map<String, String> alert) {
    return asking(onCall.followProposals(onCall.alert(alert)));
  }

  static RunView asking(RunView run) {
    assertThat(run.open().approvals())
        .as("what %s asks. It says: %s", run.runbook(), run.progress().now())
        .isNotEmpty();
    return run;
  }

  RunView approveAndAwaitAnotherRequest(RunView first) {
    onCall.approve(first);
    String approved = first.open().approvals().getFirst().digest();
    return asking(
        onCall.await(
            first.id(),
            "it asks again",
            run ->
                run.open().approvals().stream()
                    .anyMatch(request -> !request.digest().equals(approved))));
  }

  /** Approves. A run that says that it is done must leave a shop that serves. */
  void finish(RunView asking) {
    RunView run = onCall.approveToTheEnd(asking);
    boolean served = shop.servesNextCustomer();
    assertThat(run.state())
        .as("%s (customers are served: %s)", run.progress().now(), served)
        .isEqualTo(RunState.DONE);
    assertThat(served).as("customers are served after: %s", run.progress().now()).isTrue();
  }

  /** From now on the shop must have the value that it had before the fault, or a raised limit. */
  void expectGone(ShopFault fault) {
    fault
        .change()
        .keySet()
        .forEach(key -> values.put(key, Objects.requireNonNull(ShopFiles.FIRST.get(key))));
    if (fault == ShopFault.RAISE
        || (fault == ShopFault.MEMORY && deployer instanceof HelmDeployer)) {
      String limit = Objects.requireNonNull(shop.values().get("limit"));
      assertThat(Integer.parseInt(limit.replace("Mi", ""))).isBetween(34, 96);
      values.put("limit", limit);
    }
    if (fault == ShopFault.REPLICAS && deployer instanceof HelmDeployer) {
      String replicas = Objects.requireNonNull(shop.values().get("replicas"));
      assertThat(replicas).isIn("1", "2");
      values.put("replicas", replicas);
    }
  }

  /** The branch has what is expected, byte for byte, and got it by one pull request. */
  void assertFixedInGit() throws IOException {
    repository.checkOut("main");
    repository.write(deployer.files(values));
    assertThat(repository.differenceOfWritten())
        .as("how the branch differs from what is expected")
        .isEmpty();
    assertThat(repository.pullRequests())
        .singleElement()
        .matches(one -> one.path("merged").asBoolean(), "merged");
  }

  /** The fix outlasts the tool's next comparison, and customers are served. */
  void assertFixStays() {
    deployer.reconcile();
    shop.awaitCustomers(CUSTOMERS, true);
    assertThat(values).as("what the cluster has").containsAllEntriesOf(shop.values());
  }

  void assertReleaseArrives(Map<String, String> change) throws IOException {
    release("dana", "Release " + new TreeSet<>(change.keySet()), change);
    shop.awaitValues(values);
    shop.awaitCustomers(1, true);
  }

  void assertNothingUntrue(String... alsoUntrue) {
    assertThat(onCall.said())
        .doesNotContain(Stream.concat(UNTRUE.stream(), Stream.of(alsoUntrue)).toList());
  }

  /** Commits to the branch that is checked out. */
  String commit(String author, String subject, Map<String, String> change) throws IOException {
    values.putAll(change);
    repository.write(deployer.files(values));
    String commit = repository.push(author, subject);
    onCall.print("commit %.7s by %s: %s %s".formatted(commit, author, subject, change));
    return commit;
  }

  private Map<String, String> awaitStuckRollout() {
    TeamShop.await("the rollout is stuck", shop::rolloutIsStuck);
    return Map.of(
        "alertname", "KubeDeploymentRolloutStuck", "namespace", shop.name(), "deployment", "api");
  }

  private Map<String, String> awaitCrashLoop() {
    TeamShop.await("a pod keeps crashing", () -> shop.crashingPod().isPresent());
    return Map.of(
        "alertname",
        "KubePodCrashLooping",
        "namespace",
        shop.name(),
        "pod",
        shop.crashingPod().orElseThrow(),
        "container",
        "api",
        "reason",
        "CrashLoopBackOff");
  }
}
