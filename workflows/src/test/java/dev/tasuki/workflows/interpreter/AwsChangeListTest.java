package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.values.yaml.SourceText;
import org.junit.jupiter.api.Test;

final class AwsChangeListTest {
  @Test
  void aCallWithoutATitleIsListedWithItsOperation() {
    String text =
        """
        runbook: saving
        title: Save a volume
        category: storage
        owner: "@sre"
        target: cluster
        steps:
          - id: save
            action: aws.call
            with: { service: ec2, operation: CreateSnapshot, params: { volumeId: vol-1 } }
        """;
    var checked =
        RunbookChecker.check(new SourceText("saving.yaml", text), StandardCatalogue.get());
    World world = World.of(checked.runbook().orElseThrow().pin()).go();
    assertThat(world.view().changes().getFirst().what()).startsWith("ec2 CreateSnapshot: save");
  }

  @Test
  void aRunIsFoundByTheResourcesInItsRequests() {
    String text =
        """
        runbook: tagging
        title: Tag instances
        category: storage
        owner: "@sre"
        target: cluster
        steps:
          - id: read
            action: aws.call
            with: { service: ec2, operation: DescribeInstances, params: { instanceIds: [i-1, i-2] } }
          - id: save
            action: aws.call
            with:
              service: ec2
              operation: CreateSnapshot
              params: { volumeId: vol-1, description: nightly }
        """;
    var checked =
        RunbookChecker.check(new SourceText("tagging.yaml", text), StandardCatalogue.get());

    assertThat(World.of(checked.runbook().orElseThrow().pin()).go().objects())
        .containsExactly("i-1", "i-2", "vol-1");
  }
}
