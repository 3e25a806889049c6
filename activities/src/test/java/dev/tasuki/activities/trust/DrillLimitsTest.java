package dev.tasuki.activities.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillLimitsTest {
  private static final String CONFIGURATION =
      """
      accounts:
        shared: { id: "111111111111", regions: [eu-west-1], environment: test }
      clusters:
        training: { account: shared, environment: test, drills: true, kubeconfig: none }
        staging: { account: shared, environment: test, kubeconfig: none }
      systems:
        own: { kind: alertmanager, url: "https://own.example.com", targets: [training] }
        both: { kind: alertmanager, url: "https://both.example.com", targets: [training, staging] }
        all: { kind: alertmanager, url: "https://all.example.com" }
      people:
        members: { taro: {} }
      policy:
        may: [{ verbs: [execute], who: [taro] }]
      """;

  @TempDir Path folder;

  private TasukiConfiguration configuration() throws IOException {
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), CONFIGURATION), new TreeMap<>());
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  private Target target(String name) throws IOException {
    return new TargetLookup(configuration()).find(name).orElseThrow();
  }

  private StartRecord start(String target, boolean drill) throws IOException {
    return new StartRecord(
        "run",
        "",
        new TreeMap<>(),
        target(target),
        new Person("taro", List.of()),
        Mode.EXECUTE,
        "",
        Optional.empty(),
        Instant.EPOCH,
        Optional.empty(),
        Occasion.of("", drill));
  }

  private static boolean passes(Runnable check) {
    try {
      check.run();
      return true;
    } catch (RunbookException e) {
      assertThat(e).hasMessageContaining("not marked for drills");
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "training,true,CLUSTER,training,true",
    "training,true,CLUSTER,staging,false",
    "training,true,ACCOUNT,training,false",
    "staging,true,CLUSTER,staging,false",
    "training,false,CLUSTER,staging,true"
  })
  void aDrillCallsOnlyMarkedPlacesWhateverItsStartSays(
      String own, boolean drill, TargetKind kind, String called, boolean allowed)
      throws IOException {
    ReachableTargets rule = new ReachableTargets(configuration());
    StartRecord start = start(own, drill);
    Target target = target(called);
    assertThat(passes(() -> rule.check(start, "r", kind, target, true))).isEqualTo(allowed);
    assertThat(passes(() -> rule.check(start, "r", kind, target, false))).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "true,alertmanager.silence,own,true",
    "true,alertmanager.silence,both,false",
    "true,alertmanager.silence,all,false",
    "false,alertmanager.silence,all,true",
    "true,ticket.create,all,true"
  })
  void aDrillChangesOnlySystemsOfMarkedPlaces(
      boolean drill, String action, String system, boolean allowed) throws IOException {
    ReachableTargets rule = new ReachableTargets(configuration());
    StartRecord start = start("training", drill);
    assertThat(
            passes(() -> rule.checkSystem(start, action, start.target(), Map.of("system", system))))
        .isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "people.task,training,true",
    "people.task,staging,false",
    "people.notify,staging,true"
  })
  void aDrillAsksNobodyToChangeAPlaceThatIsNotMarked(String action, String place, boolean allowed)
      throws IOException {
    ReachableTargets rule = new ReachableTargets(configuration());
    StartRecord start = start("training", true);
    Target target = target(place);
    assertThat(passes(() -> rule.checkSystem(start, action, target, Map.of()))).isEqualTo(allowed);
  }
}
