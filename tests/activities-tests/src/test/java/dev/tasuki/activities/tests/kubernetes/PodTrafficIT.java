package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.DebugPod;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import dev.tasuki.catalogue.kubernetes.traffic.TestConnection;
import dev.tasuki.catalogue.kubernetes.usage.FindImageUsers;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Connections between real pods, where kube-router enforces the policies. */
@OnlyInLongSuite
@Tag(LongSuite.POLICIES)
class PodTrafficIT {
  @RegisterExtension private final ContainerShop shop = new ContainerShop();
  private HandlersOnCluster handlers;
  private String server;

  @BeforeEach
  void open() throws IOException {
    shop.enforcePolicies();
    handlers = with("app:v1");
    server = start("server", "nc -ll -p 80 -e cat");
  }

  private HandlersOnCluster with(String name) throws IOException {
    var image =
        new PodWork.Image(TestConnection.IMAGE, shop.pinned(name), List.of(), List.of(), true);
    return shop.handlers(
        new PodWorks(
            new PodWork(new TreeMap<>(Map.of(image.name(), image)), new TreeMap<>()),
            Optional.empty()));
  }

  /** Gives the pod's address. */
  private String start(String name, String command) {
    shop.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: { name: %s }
        spec: { terminationGracePeriodSeconds: 1, containers: [{ name: app, image: "%s", command: [sh, -c, "%s"] }] }
        """
            .formatted(name, shop.image("app:v2"), command));
    shop.await(() -> shop.pods().stream().allMatch(PodFields::ready));
    return shop.client()
        .pods()
        .inNamespace(shop.namespace())
        .withName(name)
        .get()
        .getStatus()
        .getPodIP();
  }

  private TestConnection.Input test(String await, String... addresses) {
    return new TestConnection.Input(shop.namespace(), "client", List.of(addresses), await);
  }

  @Test
  void aQuarantineStopsNewConnectionsAndAnEarlierOneIsCounted() {
    start(
        "client",
        "nc -ll -p 81 -e cat & for to in '127.0.0.1 81' '%s 80'; do while :; do nc $to -e cat; done & done; wait"
            .formatted(server));
    assertThat(
            handlers.output(
                TestConnection.CONTRACT, test("", server + ":80", server + ":81", "nowhere:80")))
        .isEqualTo(
            new TestConnection.Output(
                true, List.of(server + ":80"), List.of(server + ":81", "nowhere:80"), 1));

    handlers.act(
        QuarantinePods.CONTRACT,
        new QuarantinePods.Input(shop.namespace(), List.of("client"), "inc-1"));

    assertThat(
            handlers.output(
                TestConnection.CONTRACT,
                test("closed", server + ":80"),
                RealAttempt.ungated().step("later")))
        .isEqualTo(new TestConnection.Output(true, List.of(), List.of(server + ":80"), 1));
  }

  @Test
  void aTestThatCannotRunIsNoClosedConnection() throws IOException {
    start("client", "sleep 600");
    HandlersOnCluster withoutShell = with("coredns:1");
    var input = test("", server + ":80");
    Look approved = handlers.look(TestConnection.CONTRACT, input);

    assertStale(
        () ->
            withoutShell.act(
                TestConnection.CONTRACT, input, RealAttempt.approved(approved.facts())),
        DebugPod.IMAGE);
    assertRefused(
        RunbookError.TARGET_INVALID,
        () -> withoutShell.act(TestConnection.CONTRACT, input),
        "executable file not found");
    assertRefused(
        RunbookError.INPUT_INVALID,
        () -> handlers.act(TestConnection.CONTRACT, test("", "-e sh:80")),
        "-e sh");
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> shop.handlers(PodWorks.NONE).act(TestConnection.CONTRACT, input),
        "netcheck");
  }

  @Test
  void aPodThatNamesATagIsFoundByTheDigestThatItsKubeletReports() throws IOException {
    var same =
        handlers.output(
            FindImageUsers.CONTRACT,
            new FindImageUsers.Input(shop.pinned("app:v2"), shop.namespace(), ""));
    var other =
        handlers.output(
            FindImageUsers.CONTRACT,
            new FindImageUsers.Input(shop.pinned("app:v3"), shop.namespace(), ""));

    assertThat(same.uses()).extracting(FindImageUsers.Use::pod).containsExactly("server");
    assertThat(other.uses()).isEmpty();
    assertThat(other.uncertain()).hasSize(1);
  }
}
