package dev.tasuki.activities.script.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.runs.start.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
final class LocalPlacesTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final AwsCaller OWN = new AwsCaller("111111111111", "arn", "us-east-1");

  @TempDir Path folder;
  private AwsCaller caller = OWN;
  private int questions;

  private ScriptPlace place(Optional<LocalRun.AwsAccount> account) throws IOException {
    Path kubeconfig = Files.writeString(folder.resolve("pinned"), "east\n");
    LocalRunner runner =
        new LocalRunner(
            folder,
            folder.resolve("scripts").toString(),
            new TreeMap<>(Map.of("east", kubeconfig + ":users")),
            account);
    Supplier<AwsCaller> sts =
        () -> {
          questions++;
          return caller;
        };
    return new LocalPlaces(Map.of("HOME", folder.toString()), sts)
        .open(runner, new Target("east", "cluster", "", "", "production", ""));
  }

  private static void run(ScriptPlace place, String script) {
    Reservation reservation = place.reserve("step", LIMIT);
    place.start(
        reservation, new ScriptLaunch(List.of("sh"), script, Map.of(), Map.of(), LIMIT), () -> {});
    ScriptState state;
    do {
      state = place.observe(reservation, 0, 0, LIMIT).state();
    } while (state instanceof ScriptState.Running);
    place.cleanUp(reservation);
  }

  @Test
  void eachScriptBeginsInTheContextOfTheRunAndAwsIsNotAsked() throws IOException {
    try (ScriptPlace place = place(Optional.empty())) {
      run(place, "echo west >\"${KUBECONFIG%:users}\"; cat \"${KUBECONFIG%:users}\" >>seen");
      run(place, "cat \"${KUBECONFIG%:users}\" >>seen");
    }
    assertThat(folder.resolve("seen")).hasContent("west\neast");
    assertThat(questions).isZero();
  }

  @ParameterizedTest
  @CsvSource({"credentials, 222222222222, us-east-1", "config, 111111111111, us-west-2"})
  void noScriptBeginsWhileTheAwsFilesLeadElsewhere(String file, String account, String region)
      throws IOException {
    try (ScriptPlace place =
        place(
            Optional.of(
                new LocalRun.AwsAccount("prod", OWN.account(), OWN.region(), Optional.empty())))) {
      run(place, "mkdir .aws");
      run(place, "echo other >.aws/" + file);
      assertThat(questions).isOne();
      caller = new AwsCaller(account, "arn", region);
      assertThatThrownBy(() -> run(place, "echo wrong >>seen"))
          .hasMessageContaining("now lead to the account " + account + " in " + region);

      Files.writeString(folder.resolve(".aws/" + file), "rotated");
      caller = OWN;
      run(place, "echo right >>seen");
    }
    assertThat(folder.resolve("seen")).hasContent("right");
  }

  @Test
  void aMissingInterpreterIsKnownBeforeAnythingIsCreated() throws IOException {
    try (ScriptPlace place = place(Optional.empty())) {
      assertThat(place.missingTool("sh")).isEmpty();
      assertThat(place.missingTool("no-such-python").orElseThrow().english())
          .contains("no-such-python");
    }
    assertThat(folder.resolve("scripts")).doesNotExist();
  }
}
