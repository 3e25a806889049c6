package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.script.host.ListHostsHandler;
import dev.tasuki.activities.script.host.TaggedInstances;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A runner's hosts by their tags, against moto. */
final class TaggedInstancesIT {
  private static final SortedMap<String, String> TAGS =
      new TreeMap<>(Map.of("Role", "scripted web", "Stage", "prod"));

  @Test
  void onlyInstancesWithAllTagsAreHosts(@TempDir Path folder) throws IOException {
    try (AccountUnderTest account =
        new AccountUnderTest(FakeAwsSetup.beforeMoto(), folder, AccountUnderTest.ROLES)) {
      String running = launch(account, "prod");
      String stopped = launch(account, "prod");
      String terminated = launch(account, "prod");
      String staging = launch(account, "preprod");
      arrange(account, "ec2 StopInstances instanceIds: [" + stopped + "]");
      arrange(account, "ec2 TerminateInstances instanceIds: [" + terminated + "]");
      TaggedInstances instances = new TaggedInstances(account.calls, account.step(), "web", TAGS);

      assertThat(instances.require(running).address()).matches("[0-9.]{7,}");
      assertThat(instances.require(stopped).id()).isEqualTo(stopped);
      Map.of(
              staging,
              RunbookError.NOT_LISTED,
              "i-*",
              RunbookError.NOT_LISTED,
              terminated,
              RunbookError.TARGET_NOT_FOUND,
              "i-00000000",
              RunbookError.TARGET_NOT_FOUND)
          .forEach((id, error) ->
              assertThatThrownBy(() -> instances.require(id))
                  .isInstanceOfSatisfying(
                      RunbookException.class, e -> assertThat(e.error()).isEqualTo(error)));

      assertThat(hosts(account, TAGS)).containsExactly("mi-0123abcd", running);
      assertThat(hosts(account, new TreeMap<>())).containsExactly("mi-0123abcd");
      SortedMap<String, String> anyStage = new TreeMap<>(Map.of("Role", "scripted web"));
      assertThat(hosts(account, anyStage, Map.of("Stage", "preprod"))).containsExactly(staging);
      assertThat(hosts(account, anyStage, Map.of("Site", "office"))).containsExactly("mi-0123abcd");
      // A step's tags only narrow the runner's hosts.
      assertThatThrownBy(() -> hosts(account, TAGS, Map.of("Stage", "preprod")))
          .hasMessageContaining("no host of the runner web");
    }
  }

  private static List<String> hosts(AccountUnderTest account, SortedMap<String, String> tags) {
    return hosts(account, tags, Map.of());
  }

  private static List<String> hosts(
      AccountUnderTest account, SortedMap<String, String> tags, Map<String, String> wanted) {
    SsmRunner place =
        new SsmRunner(
            List.of("mi-0123abcd"),
            tags,
            Optional.empty(),
            new TreeMap<>(Map.of("mi-0123abcd", new TreeMap<>(Map.of("Site", "office")))),
            Optional.empty());
    Runner runner =
        new Runner(
            "web", place, new TreeMap<>(), new TreeMap<>(), List.of(), List.of(), List.of(), false);
    return new ListHostsHandler((_, _) -> runner, account.calls)
        .read(new ListHosts.Input("web", wanted), account.step())
        .hosts();
  }

  private static String launch(AccountUnderTest account, String stage) {
    String request =
        """
        ec2 RunInstances imageId: ami-12c6146b, minCount: 1, maxCount: 1, tagSpecifications: [{
          resourceType: instance, tags: [{key: Role, value: scripted web}, {key: Stage, value: %s}]}]
        """
            .formatted(stage);
    return arrange(account, request).text("instances.instanceId");
  }

  /** Sends a change to moto, as a request that needs no approval. */
  private static AwsAnswer arrange(AccountUnderTest account, String request) {
    return account.calls.stop(account.step(), AccountUnderTest.call(request));
  }
}
