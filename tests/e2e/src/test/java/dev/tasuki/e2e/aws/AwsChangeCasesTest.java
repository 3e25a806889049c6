package dev.tasuki.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The cases of the whole runs are held against the reviewed table. */
final class AwsChangeCasesTest {
  @Test
  void eachInverseOfTheTableHasACase() {
    List<String> undone =
        AwsServices.names().stream()
            .map(AwsServices::of)
            .flatMap(service ->
                service.reviewedNames().stream()
                    .filter(name -> service.row(name).inverse() instanceof Inverse.ByAction)
                    .map(name -> service.name() + ":" + name))
            .toList();
    assertThat(
            AwsChangeCase.all().stream()
                .filter(one -> one.undo().isPresent())
                .map(AwsChangeCase::operation))
        .as("the entries with \"undo\" in cases.yaml")
        .containsExactlyInAnyOrderElementsOf(undone);
  }

  @Test
  void eachRepeatClassAndTheDefaultOfTheTableHaveACase() {
    assertThat(AwsRunsIT.sample())
        .extracting(run -> run.change().row().repeat())
        .contains(Repeat.SAFE, Repeat.TOKEN, Repeat.PROBE, Repeat.ASK);
    assertThat(AwsChangeCase.all()).anyMatch(one -> !one.row().reviewed());
  }
}
