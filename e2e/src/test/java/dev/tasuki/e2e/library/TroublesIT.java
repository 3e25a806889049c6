package dev.tasuki.e2e.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.check.CheckedRunbook;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.OnlyInKillMatrix;
import dev.tasuki.library.Library;
import dev.tasuki.run.RunView;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.trouble.PlayedTrouble;
import dev.tasuki.sandbox.trouble.Trouble;
import dev.tasuki.sandbox.trouble.TroubleAudience;
import dev.tasuki.sandbox.trouble.TroubleFiles;
import dev.tasuki.sandbox.trouble.TroubleSandbox;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each trouble is mended on real parts, with the worker killed once, under the least roles of its
 * runbook. {@code -Dtasuki.troubles=db,node} chooses some, and {@code -Dtasuki.troubles.share=2/3}
 * the second third.
 */
@ExtendWith(NeedsAControlPlane.class)
final class TroublesIT {
  private static final String SAMPLE = "crashloop";

  @TempDir private static Path folder;
  @AutoClose private static TroubleSandbox troubles;

  @BeforeAll
  static void start() throws IOException {
    troubles = sandbox(folder);
  }

  static TroubleSandbox sandbox(Path folder) throws IOException {
    Path home = Path.of(System.getProperty("tasuki.home", "..")).toAbsolutePath().normalize();
    return new TroubleSandbox(
        SandboxOptions.quiet(home, folder.resolve("troubles")).on(SandboxOptions.Cluster.REAL),
        true);
  }

  /** Those with the same configuration follow each other, which saves starts of the programs. */
  static List<String> chosen() {
    String usual =
        Boolean.getBoolean("tasuki.kill-matrix") ? String.join(",", TroubleFiles.names()) : SAMPLE;
    List<String> all =
        Stream.of(System.getProperty("tasuki.troubles", usual).split(","))
            .sorted(
                Comparator.comparing(name -> TroubleFiles.read(name).configuration().toString()))
            .toList();
    String[] share = System.getProperty("tasuki.troubles.share", "1/1").split("/", 2);
    int number = Integer.parseInt(share[0]);
    int shares = Integer.parseInt(share[1]);
    return all.subList(all.size() * (number - 1) / shares, all.size() * number / shares);
  }

  @ParameterizedTest
  @MethodSource("chosen")
  void itsRunbookMendsIt(String name) throws IOException {
    assertMended(troubles, name);
  }

  static List<String> undoable() {
    return chosen().stream().filter(name -> TroubleFiles.read(name).undo().isPresent()).toList();
  }

  @OnlyInKillMatrix
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("undoable")
  void anUndoFromTheMiddleLeavesThingsAsTheyWere(String name) throws IOException {
    assertUndone(troubles, name);
  }

  static void assertUndone(TroubleSandbox troubles, String name) throws IOException {
    Trouble trouble = troubles.prepare(name);
    RequestedRights rights = allowOnly(troubles, trouble);

    assertHeld(troubles.playAndUndo(trouble, printing(name)), rights);
  }

  static void assertMended(TroubleSandbox troubles, String name) throws IOException {
    Trouble trouble = troubles.prepare(name);
    RequestedRights rights = allowOnly(troubles, trouble);

    PlayedTrouble played = troubles.play(trouble, printing(name));

    assertHeld(played, rights);
    assertThat(rights.superfluous(played.end())).as("not needed").isEmpty();
  }

  private static RequestedRights allowOnly(TroubleSandbox troubles, Trouble trouble) {
    CheckedRunbook runbook =
        Library.load(List.of(), StandardCatalogue.get()).find(trouble.runbook()).orElseThrow();
    troubles.allow(List.of(runbook));
    return new RequestedRights(troubles.sandbox(), runbook);
  }

  private static TroubleAudience printing(String name) {
    return (key, arguments) -> System.out.println(name + ": " + key + " " + List.of(arguments));
  }

  private static void assertHeld(PlayedTrouble played, RequestedRights rights) {
    RunView end = played.end();
    String steps =
        end.steps().stream()
            .map(step -> "%s %s %s%n".formatted(step.path(), step.state().word(), step.detail()))
            .collect(Collectors.joining());
    System.out.println(steps);
    assertThat(played.broken())
        .as("%s %s %s; denied: %s", end.now(), end.wrong(), played.changes(), rights.denied())
        .isEmpty();
    assertThat(rights.denied()).as("not in the roles").isEmpty();
  }
}
