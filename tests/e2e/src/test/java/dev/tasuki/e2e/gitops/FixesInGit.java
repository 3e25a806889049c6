package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.Map;

/** The cases in which the fix is a pull request. */
final class FixesInGit {
  private static final Map<String, String> NEXT = Map.of("image", "v3");

  private FixesInGit() {}

  static void fix(Outage outage, ShopFault fault) throws IOException {
    RunView run = outage.respondTo(outage.begin(fault));
    assertNotMerged(outage);
    outage.finish(run);
    assertOneRequestThatShows(outage, fault);
    assertAllIsWell(outage, fault);
  }

  /** A release of the frontend follows the bad commit, and must survive the fix. */
  static void afterAHarmlessCommit(Outage outage, ShopFault fault) throws IOException {
    Map<String, String> alert = outage.begin(fault);
    String harmless = outage.release("dana", "Release the new frontend", Map.of("frontend", "v2"));
    outage.deployer().reconcile();
    assertThat(outage.shop().servesNextCustomer()).isEqualTo(fault == ShopFault.IMAGE);
    outage.finish(outage.respondTo(fault == ShopFault.IMAGE ? alert : outage.awaitErrors()));
    assertOneRequestThatShows(outage, fault);
    assertThat(outage.onCall().requests().getFirst())
        .doesNotContain("frontend.yaml", "Release the new frontend");
    assertThat(outage.onCall().said())
        .doesNotContainPattern("(?i)revert\\w* (commit )?" + harmless.substring(0, 7));
    assertAllIsWell(outage, fault);
  }

  static void onAProtectedBranch(Outage outage) throws IOException {
    Map<String, String> alert = outage.begin(ShopFault.SELECTOR);
    outage.repository().protect(Json.mapper().createObjectNode());
    RunView asking = outage.respondTo(alert);
    outage.onCall().approve(asking);
    RunView waiting =
        outage
            .onCall()
            .await(
                asking.id(),
                "it says that it waits for a review",
                run ->
                    run.open().approvals().isEmpty()
                        && run.progress().now().contains("approving reviews"));
    assertThat(waiting.state().ended() || !waiting.open().held().isEmpty())
        .as("it has given up: %s", waiting.progress().now())
        .isFalse();
    outage.awaitErrors();
    assertNotMerged(outage);
    outage.repository().review(outage.repository().pullRequests().getFirst());
    outage.finish(waiting);
    assertOneRequestThatShows(outage, ShopFault.SELECTOR);
    assertAllIsWell(outage, ShopFault.SELECTOR);
  }

  /**
   * What somebody adds to the pull request is not merged on the approval of what was there before.
   */
  static void withAPushDuringTheApproval(Outage outage) throws IOException {
    RunView first = outage.respondTo(outage.begin(ShopFault.SELECTOR));
    outage
        .repository()
        .checkOut(outage.repository().pullRequests().getFirst().at("/head/ref").asText());
    outage.expectGone(ShopFault.SELECTOR);
    outage.commit("dana", "Take the new frontend along", Map.of("frontend", "v2"));
    RunView second = outage.approveAndAwaitAnotherRequest(first);
    assertNotMerged(outage);
    assertThat(outage.onCall().requests().getLast()).contains("app:v2");
    outage.finish(second);
    assertAllIsWell(outage, ShopFault.SELECTOR);
  }

  /** Gitea has merged, and the worker dies before it hears of that. */
  static void withAKillDuringTheMerge(Outage outage, Outages outages) throws IOException {
    RunView run = outage.respondTo(outage.begin(ShopFault.SELECTOR));
    try (Barrier merge = outages.relay().holdMerge()) {
      outage
          .onCall()
          .await(
              run.id(),
              "it merges",
              seen -> {
                outage.onCall().approve(seen);
                return merge.reached();
              });
      assertThat(merge.reached()).as("it has merged").isTrue();
      outages.sandbox().killWorker();
      merge.drop();
    }
    outages.sandbox().startWorker();
    outage.finish(run);
    assertOneRequestThatShows(outage, ShopFault.SELECTOR);
    assertThat(outages.relay().merges()).isOne();
    String branch = outage.repository().pullRequests().getFirst().at("/head/label").asText();
    assertThat(outage.repository().branches()).isSubsetOf("main", branch);
    outage.repository().checkOut("main");
    assertThat(outage.repository().commitsSince(outage.badCommit())).hasSize(1);
    assertAllIsWell(outage, ShopFault.SELECTOR);
  }

  private static void assertNotMerged(Outage outage) {
    assertThat(outage.repository().pullRequests())
        .singleElement()
        .matches(one -> one.path("state").asText().equals("open"), "open");
  }

  /**
   * One approval was enough, and it showed the faulty value. The commit that brought it was named.
   */
  private static void assertOneRequestThatShows(Outage outage, ShopFault fault) {
    assertThat(outage.onCall().requests())
        .singleElement()
        .asString()
        .contains(fault.change().values());
    if (fault != ShopFault.RAISE) {
      assertThat(outage.onCall().said())
          .contains(outage.badCommit().substring(0, 7), Outage.AUTHOR, Outage.SUBJECT);
    }
  }

  private static void assertAllIsWell(Outage outage, ShopFault fault) throws IOException {
    outage.expectGone(fault);
    outage.assertFixedInGit();
    outage.assertFixStays();
    outage.assertReleaseArrives(NEXT);
    outage.assertNothingUntrue(
        outage.deployer() instanceof FluxDeployer ? "Argo CD" : "Flux", "paused");
  }
}
