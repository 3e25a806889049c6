package dev.tasuki.activities.tests.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.OutputChunk;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.ScriptLaunch;
import dev.tasuki.activities.script.ScriptLaunch.Erasure;
import dev.tasuki.activities.script.ScriptObservation;
import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.run.FolderArchive;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellLimits;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.yaml.FolderOnDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the supervisor promises with every shell. A script waits by reading the pipe "gate". */
abstract class ShellCases {
  static final Duration LONG = Duration.ofMinutes(2);
  private static final String HOSTILE =
      "it's \"x\" \\ \\n %s\n$(touch ran) `touch ran` ${HOME} '\\'' 障害対応 \u0001\r\n} }\n\n";
  static final String WAITS =
      "echo $$ >script.pid; echo $PPID >supervisor.pid; echo ready; read x <gate\n";
  private static final String DAEMON =
      "/usr/bin/setsid /bin/sh -c 'echo $$ >child.pid; echo >begun; read x <gate' >/dev/null 2>&1 & ";
  private static final String FOLDER = "state/tasuki-*/step.*";
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String SENSITIVE = "plum-wine-4711";
  private static final HistoryKey KEY =
      new HistoryKey("k1", HistoryKey.newText(), Optional.empty());

  @TempDir Path home;
  ShellPlace place;
  Reservation reservation;

  /**
   * A command that fills the folder "bin" and prints the PATH, or fails if the shell is missing.
   */
  abstract String installation();

  abstract long floodBytes();

  boolean seesDescriptors() {
    return true;
  }

  /** A request as the shell gets it. */
  byte[] delivered(byte[] request) {
    return request;
  }

  @BeforeEach
  void reserve() {
    assumeTrue(succeeds("mkfifo gate begun && mkdir bin && { " + installation() + "; } >path"));
    place = place(shell(""));
    reservation = place.reserve("step", LONG);
  }

  @AfterEach
  void leaveNothingRunning() {
    if (reservation != null) {
      place.stop(reservation);
    }
  }

  @Test
  void aFolderArrivesWithItsNamesModesAndLinks() throws IOException {
    String name = "-設定 '$x'/" + "n".repeat(120);
    Path stack = Files.createDirectories(home.resolve("stack/-設定 '$x'")).resolveSibling("");
    Files.writeString(stack.resolve(name), "a\r\n\0");
    Files.createSymbolicLink(stack.resolve(".link"), Path.of(name));
    sh("printf '#!/bin/sh\\ncat .link' >stack/show && chmod +x stack/show");
    CarriedFile archive = FolderArchive.of(new FolderOnDisk(stack).packed(), Optional.empty());

    place.start(
        reservation,
        new ScriptLaunch(
            List.of("./show"),
            "",
            Map.of(),
            Map.of(),
            LONG,
            Map.of(ScriptLaunch.FOLDER, archive),
            ScriptLaunch.Role.PLAIN,
            Erasure.NEVER),
        () -> {});

    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(ended(0));
    assertThat(text(seen.stdout())).isEqualTo("a\r\n\0");
  }

  @Test
  void valuesArriveUnchangedAndRunNothing() {
    String text =
        "printf %s \"$A\"; printf %s \"$dir\" >&2; echo 'n=1' >>\"$TASUKI_OUTPUT\"; cat; exit 3";
    place.start(
        reservation,
        new ScriptLaunch(
            List.of("sh", "-e"), text, Map.of("A", HOSTILE), Map.of("dir", HOSTILE), LONG),
        () -> {});

    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(new ScriptState.Ended(3, "n=1\n", false));
    assertThat(text(seen.stdout())).isEqualTo(HOSTILE);
    assertThat(text(seen.stderr())).isEqualTo(HOSTILE);
    assertThat(home.resolve("ran")).doesNotExist();
  }

  @Test
  void calledFilesAreReadByTheirPathPatternOrFolderAndNothingRuns() {
    sh("mkdir sql && printf a >sql/1.sql && printf a >'$(touch ran) x.sh'");
    List<String> paths =
        List.of(
            "$(touch ran) x.sh",
            "sql/*.sql",
            "sql",
            "no/such/file",
            "none/*.sql",
            "~/no-such-file");
    List<String> before = place.digests(paths, Optional.empty());
    assertThat(before.getFirst()).isEqualTo(Json.digestOfText("a"));
    assertThat(before.subList(3, 6)).containsOnly("missing");
    assertThat(place.digests(paths, Optional.empty())).isEqualTo(before);
    sh("printf b >sql/2.sql");
    assertThat(place.digests(paths, Optional.empty()).subList(1, 3))
        .doesNotContainAnyElementsOf(before);
    assertThat(home.resolve("ran")).doesNotExist();
    assertFails(
        () -> place.digests(List.of("gate"), Optional.empty()), RunbookError.FILE_UNPINNED, "gate");
  }

  /** The second byte of each of these two characters is a backslash. */
  @Test
  void aScriptAndItsValuesArriveInTheRunnersEncoding() {
    Charset shiftJis = Charset.forName("Shift_JIS");
    ShellPlace encoded =
        new ShellPlace(
            shell(""),
            place::describe,
            Optional.of(home.resolve("state").toString()),
            ShellLimits.DEFAULT,
            shiftJis);
    String script = "printf '%s' '表' \"$A\" | tee \"$TASUKI_OUTPUT\"";

    encoded.start(
        reservation,
        new ScriptLaunch(List.of("sh"), script, Map.of("A", "ソ'"), Map.of(), LONG),
        () -> {});

    assertThat(end().stdout().getFirst().bytes()).isEqualTo("表ソ'".getBytes(shiftJis));
    assertThat(encoded.observe(reservation, 0, 0, Duration.ZERO).state())
        .isEqualTo(new ScriptState.Ended(0, "表ソ'", false));
  }

  @Test
  void simultaneousAndLateStartsRunItOnce() {
    assertThat(place.reserve("step", LONG)).isEqualTo(reservation);
    IntStream.range(0, 4)
        .mapToObj(_ ->
            CompletableFuture.runAsync(() -> start("echo once >>ran"), Thread.ofPlatform()::start))
        .toList()
        .forEach(Await::result);
    assertThat(end().state()).isEqualTo(ended(0));
    assertThat(place.find("st")).containsExactly(reservation);
    assertThat(place.find("other")).isEmpty();

    place.cleanUp(reservation);
    place.cleanUp(reservation);
    start("echo again >>ran");

    assertThat(sh("cat ran; ls -A state/tasuki-*")).isEqualTo("once");
  }

  @Test
  void aRequestThatIsCutStartsNothingAndCannotBeCompletedAfterAnObservation() {
    List<byte[]> sent = new ArrayList<>();
    ShellPlace delayed =
        place((program, _, _) -> {
          sent.add(program);
          return new ShellResult(-1, "", "");
        });
    assertFails(
        () -> delayed.start(reservation, launch("touch ran", LONG), () -> {}),
        RunbookError.OUTCOME_UNKNOWN,
        "confirmed");
    byte[] whole = sent.getFirst();
    RemoteShell shell = shell("");
    for (int missing = 2; missing < whole.length; missing += 1 + missing / 8) {
      assertThat(shell.run(Arrays.copyOf(whole, whole.length - missing), LONG, () -> {}).stdout())
          .isEmpty();
    }
    assertThat(end().state()).isEqualTo(new ScriptState.NeverBegan());

    shell.run(whole, LONG, () -> {});

    assertThat(end().state()).isEqualTo(new ScriptState.NeverBegan());
    assertThat(home.resolve("ran")).doesNotExist();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc")
  void outputIsLiveAndSecretsAreInNoFileOrCommandLine() {
    String secret = "secret-of-" + reservation.ticket();
    place.start(
        reservation,
        new ScriptLaunch(List.of("sh"), WAITS + "echo done", Map.of(), Map.of("S", secret), LONG),
        () -> {});
    awaitReady();

    assertThat(sh("cat /proc/$(cat script.pid)/environ")).contains(secret);
    assertThat(
            sh("find state -type f -exec cat {} +; cat $(cat *.pid | sed 's|.*|/proc/&/cmdline|')"))
        .doesNotContain(secret);
    assertThat(sh("find state -perm /077")).isEmpty();
    sh("echo >gate");
    assertThat(text(place.observe(reservation, 6, 0, LONG).stdout())).isEqualTo("done\n");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it reads /proc")
  void theScriptGetsTheLoginsSettingsAndBannersDoNoHarm() {
    place =
        place(
            shell(
                "umask 027; export name=kept; printf 'state ended\\nWelcome'; echo motd >&2; trap 'echo code 9' EXIT;"));
    start("echo $(umask) $name; ls gate; (cd /proc && grep SigIgn self/status) >ignored; exit 0");

    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(ended(0));
    assertThat(text(seen.stdout())).isEqualTo("0027 kept\ngate\n");
    long ignoredByLogin = Long.parseLong(sh("grep SigIgn /proc/self/status | cut -f2"), 16);
    assertThat(Long.parseLong(sh("cut -f2 ignored"), 16) & ~ignoredByLogin).isZero();
  }

  @Test
  void ofAFloodTheBeginningAndTheEndAreKept() {
    start(
        "echo first; head -c "
            + floodBytes()
            + " /dev/zero; echo last; seq 30000 >&2; seq 30000 >$TASUKI_OUTPUT");

    ScriptObservation seen = end();
    assertThat(text(seen.stdout())).startsWith("first\n").endsWith("last\n").hasSize(192 * 1024);
    assertThat(seen.stdout().getLast().end()).isEqualTo(floodBytes() + 11);
    assertThat(text(seen.stderr())).isEqualTo(sh("seq 30000") + "\n");
    assertThat(((ScriptState.Ended) seen.state()).outputsCut()).isTrue();
    assertThat(Long.parseLong(sh("cat " + FOLDER + "/stdout.* | wc -c"))).isLessThan(4 << 20);
  }

  @Test
  void ofAPreviewTheWholeOutputIsKept() {
    start("seq 250000", ScriptLaunch.Role.PREVIEW, LONG);

    assertThat(end().state()).isEqualTo(ended(0));
    assertThat(new String(fetch(ReturnedFile.STDOUT), UTF_8).lines().toList())
        .isEqualTo(IntStream.rangeClosed(1, 250_000).mapToObj(Integer::toString).toList());
  }

  @Test
  void anInterimReportOfDdDoesNotEndTheRecording() {
    sh(
        """
        dd=$(read -r PATH <path; command -v dd) && mkdir noisy &&
        printf '%s\\n' '#!/bin/sh' 'echo 0+1 records in >&2' "exec $dd \\"\\$@\\"" >noisy/dd &&
        chmod +x noisy/dd
        """);
    place = place(shell("PATH=$PWD/noisy:$PATH;"));

    start("head -c 3000000 /dev/zero && echo last");

    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(ended(0));
    assertThat(text(seen.stdout())).endsWith("last\n");
  }

  @Test
  void aDaemonThatHoldsTheOutputNeitherDelaysTheEndNorIsHarmed() {
    start("(read x <gate; seq 300000 && touch survived) & echo started");

    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(ended(0));
    assertThat(text(seen.stdout())).isEqualTo("started\n");
    assertThat(place.stop(reservation)).isTrue();
    place.cleanUp(reservation);
    sh("echo >gate");
    await(() -> succeeds("[ -e survived ]"));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs timeout")
  void stoppingEndsAlsoChildrenThatIgnoreTermInAnotherGroup() {
    start(
        "env -i timeout 100 sh -c 'trap \"\" TERM; echo $$ >child.pid; echo ready; read x <gate' & wait");
    awaitReady();

    assertThat(place.stop(reservation)).isTrue();
    assertThat(isAlive("child")).isFalse();
    assertThat(end().state()).isEqualTo(new ScriptState.Stopped());
  }

  @Test
  void aStoppedScriptMayCleanUpAndDoesNotCountAsSuccessful() {
    start("trap 'echo tidy; exit 0' TERM; cat gate & echo ready; wait");
    awaitReady();

    assertThat(place(shell(""), ShellLimits.DEFAULT).stop(reservation)).isTrue();
    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(new ScriptState.Stopped());
    assertThat(text(seen.stdout())).isEqualTo("ready\ntidy\n");
  }

  @Test
  void theTimeLimitHoldsWithoutAWorker() {
    place.start(reservation, launch(WAITS, Duration.ofMillis(500)), () -> {});

    assertThat(end().state()).isEqualTo(new ScriptState.Stopped());
  }

  @Test
  void aScriptThatKillsItsOwnGroupHasAnExitCode() {
    start("kill -KILL 0");

    assertThat(end().state()).isEqualTo(ended(137));
  }

  @Test
  void withoutItsSupervisorAScriptRunsOnAndIsThenLost() {
    start(WAITS);
    awaitReady();
    sh("kill -KILL $(cat supervisor.pid)");
    await(() -> !isAlive("supervisor"));

    assertThat(now().state()).isEqualTo(new ScriptState.Running());
    sh("echo >gate");
    assertThat(end().state()).isEqualTo(new ScriptState.Lost(Text.of("shell.lost.killed")));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "macOS hides the environment of sh")
  void whatOutlivesBothTheScriptAndItsSupervisorIsStillStopped() {
    start(
        "sh -c 'echo $$ >child.pid; echo ready; read x <gate' & echo $$ >script.pid; kill -KILL $PPID");
    awaitReady();
    await(() -> succeeds("[ -s script.pid ]") && !isAlive("script"));

    assertThat(now().state()).isEqualTo(new ScriptState.Running());
    assertThat(place.stop(reservation)).isTrue();
    assertThat(isAlive("child")).isFalse();
  }

  @ParameterizedTest
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs setsid")
  @ValueSource(strings = {"exit 1", "kill -KILL $PPID $$"})
  void aPreviewedChangeThatFailsOrIsLostRunsWhileItsDaemonDoes(String end) {
    startDaemon("", end);

    assertThat(now().state())
        .isEqualTo(
            new ScriptState.Running(
                Optional.of(Text.of("shell.left-behind", sh("cat child.pid")))));
    sh("echo >gate");
    assertThat(end().state())
        .isEqualTo(
            end.equals("exit 1") ? ended(1) : new ScriptState.Lost(Text.of("shell.lost.killed")));
  }

  @ParameterizedTest
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs setsid")
  @ValueSource(strings = {"env -i", "7<&-"})
  void stoppingEndsTheDaemonOfAFailedChangeByEitherMark(String without) {
    assumeTrue(seesDescriptors() || !without.equals("env -i"));
    startDaemon(without, "exit 1");

    assertThat(place.stop(reservation)).isTrue();
    assertThat(isAlive("child")).isFalse();
    assertThat(end().state()).isEqualTo(ended(1));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs setsid")
  void theTimeLimitEndsTheDaemonOfAFailedChange() {
    place = place(withClock("supervise", shell("")));
    startDaemon("", "exit 1");

    await(() -> {
      passAnHour();
      return !isAlive("child");
    });

    assertThat(end().state()).isIn(ended(1), new ScriptState.Stopped());
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs setsid")
  void aPreviewedChangeThatSucceedsLeavesItsDaemonAlone() {
    startDaemon("", "exit 0");

    assertThat(now().state()).isEqualTo(ended(0));
    assertThat(place.stop(reservation)).isTrue();
    assertThat(isAlive("child")).isTrue();
    sh("echo >gate");
  }

  /** Returns once the script and its supervisor are gone. */
  private void startDaemon(String prefix, String end) {
    start(
        "echo $PPID >supervisor.pid; " + prefix + " " + DAEMON + "read x <begun; " + end,
        ScriptLaunch.Role.PREVIEWED_CHANGE,
        LONG);
    await(() -> succeeds("[ -s child.pid ]") && !isAlive("supervisor"));
  }

  @Test
  void aProcessWithAReusedIdIsNeitherAwaitedNorSignalled() {
    start(WAITS);
    awaitReady();
    Reservation reused = place.reserve("reused", LONG);
    Reservation rebooted = place.reserve("rebooted", LONG);
    sh(
        """
        cd state/tasuki-* && rm re*/unused
        for marker in $(cd step.* && echo claimed.* leader.*); do
          (cd reused.* && touch "$(echo $marker | sed 's/-[0-9]*/-1/')")
          (cd rebooted.* && touch "$(echo $marker | sed '/claimed/s/$/0/')")
        done
        """);

    assertThat(place.stop(reused)).isTrue();
    assertThat(place.stop(rebooted)).isTrue();
    assertThat(place.observe(reused, 0, 0, LONG).state())
        .isEqualTo(new ScriptState.Lost(Text.of("shell.lost.killed")));
    assertThat(place.observe(rebooted, 0, 0, LONG).state())
        .isEqualTo(new ScriptState.Lost(Text.of("shell.lost.rebooted")));
    assertThat(isAlive("script")).isTrue();
  }

  @Test
  void aScriptWhoseFilesAreWipedCanBeStoppedAndIsThenLost() {
    start(WAITS);
    awaitReady();
    sh("find state -type f -delete");
    assertThat(now().state()).isEqualTo(new ScriptState.Running());
    sh("rm -r state");
    assertThat(place.reserve("step", LONG)).isNotEqualTo(reservation);

    assertThat(place.stop(reservation)).isTrue();
    assertThat(isAlive("script")).isFalse();
    assertThat(end().state()).isEqualTo(new ScriptState.Lost(Text.of("shell.lost.wiped")));
    assertThat(place.stop(reservation)).as("without any trace of it").isFalse();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /dev/full")
  void aDiskThatFillsCostsOutputButNotTheExitCode() {
    sh("ln -sf /dev/full " + FOLDER + "/stdout.0");
    start("seq 100000 && exit 7");

    ScriptObservation seen = end();
    assertThat(seen.state()).isEqualTo(ended(7));
    assertThat(text(seen.stdout())).contains("could not store");
    assertFails(() -> fetch(ReturnedFile.STDOUT), RunbookError.TARGET_INVALID, "free space");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /dev/full")
  void aScriptThatCannotBeStoredNeverBegins() {
    sh("ln -sf /dev/full " + FOLDER + "/script");

    assertFails(() -> start("true"), RunbookError.TARGET_INVALID, "state-directory");
    assertThat(end().state()).isEqualTo(new ScriptState.NeverBegan());
  }

  @Test
  void aDirectoryThatOthersCouldControlIsNotUsed() {
    List<String> tricks =
        new ArrayList<>(List.of("mkdir -m 770 $d", "mkdir -m 700 other; ln -s ../other $d"));
    if (sh("id -u").equals("0")) {
      tricks.add("mkdir -m 700 $d; chown 4711 $d");
    }
    for (String trick : tricks) {
      sh("d=state/tasuki-$(id -u); rm -r $d; " + trick);
      assertFails(() -> place.reserve("step", LONG), RunbookError.TARGET_INVALID, "0700");
      assertThat(sh("ls -A state/*/")).isEmpty();
    }
    sh("rm -r state/*; chmod 2777 state");
    assertThat(place.reserve("step", LONG).name()).as("in a volume with fsGroup").isEqualTo("step");
  }

  @Test
  void whatCannotRunIsRefusedWithItsReason() {
    assertFails(() -> start("a\0b"), RunbookError.INPUT_INVALID, "NUL");
    assertFails(
        () -> place.cleanUp(new Reservation("step", "/../..")),
        RunbookError.INPUT_INVALID,
        "step./../..");
    assertFails(
        () -> place(shell("echo sudo: a password is required >&2; exit 1;")).reserve("step", LONG),
        RunbookError.TARGET_DENIED,
        "a password is required");
    assertFails(
        () ->
            place.start(
                reservation,
                new ScriptLaunch(List.of("python9"), "", Map.of(), Map.of(), LONG),
                () -> {}),
        RunbookError.TARGET_INVALID,
        "python9");
    assertThat(end().state()).isEqualTo(new ScriptState.NeverBegan());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 512 * 1024, FileReference.MOST_BYTES})
  void aFileArrivesAndReturnsByteForByte(int size) {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    startWith(
        new CarriedFile(FileReference.of("注文.bin", content), () -> content),
        "cp \"$IN\" \"$TASUKI_FILES/a\" && cp \"$TASUKI_FILES/a\" \"it's \\$x\"; echo \"${IN##*/}\"");

    assertThat(text(end().stdout())).isEqualTo("注文.bin\n");
    assertThat(fetch("it's $x")).isEqualTo(content);
    assertThat(succeeds("echo later >>\"it's \\$x\"")).isTrue();
    assertThat(fetch("it's $x")).isEqualTo(content);
  }

  @Test
  void aScriptDoesNotStartWithOtherContent() {
    CarriedFile swapped = new CarriedFile(FileReference.of("a", new byte[1]), () -> new byte[] {1});

    assertFails(() -> startWith(swapped, "true"), RunbookError.TARGET_INVALID, "other content");
    assertThat(now().state()).isEqualTo(new ScriptState.NeverBegan());
  }

  @ParameterizedTest
  @CsvSource({
    "missing, does not exist",
    "bin, not a regular file",
    "gate, not a regular file",
    "large, larger than 5 MiB"
  })
  void aFileThatCannotBeReturnedNamesTheCause(String path, String cause) {
    start("head -c " + (FileReference.MOST_BYTES + 1) + " /dev/zero >large");
    assertThat(end().state()).isEqualTo(ended(0));

    assertFails(() -> fetch(path), RunbookError.TARGET_INVALID, cause);
  }

  @Test
  void aSecretFileIsPrivateAndNothingOfItStays() {
    byte[] content = new byte[600_000];
    startWith(
        new CarriedFile(FileReference.of("plan", content), () -> content),
        "cp \"$IN\" \"$TASUKI_FILES/a *\"; echo \"$TASUKI_FILES\"");
    String files = text(end().stdout()).strip();

    assertThat(fetch(new ReturnedFile("out", files + "/a *", true))).isEqualTo(content);
    assertThat(succeeds("ls -ld '" + files + "' | grep -q '^drwx--[-S]---'")).isTrue();
    place.cleanUp(reservation);
    assertThat(succeeds("test -e '" + files + "'")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "$PWD/outside, outside $TASUKI_FILES",
    "outside, outside $TASUKI_FILES",
    "$TASUKI_FILES/link, outside $TASUKI_FILES",
    "$TASUKI_FILES/folder/outside, outside $TASUKI_FILES",
    "$TASUKI_FILES/large, larger than 100 MiB"
  })
  void aSecretFileThatWouldStayOrIsTooLargeIsRefused(String path, String cause) {
    start(
        """
        echo a >outside; ln -s "$PWD/outside" "$TASUKI_FILES/link"; ln -s "$PWD" "$TASUKI_FILES/folder"
        dd if=outside of="$TASUKI_FILES/large" bs=1048576 seek=100; echo "%s"
        """
            .formatted(path));
    ReturnedFile file = new ReturnedFile("out", text(end().stdout()).strip(), true);

    assertFails(() -> fetch(file), RunbookError.TARGET_INVALID, cause);
  }

  @Test
  void withoutAWorkerSecretsGoWhenTheScriptEndsAndItsResultStays() throws IOException {
    startWithSecrets(
        "cd \"$OLD\"; "
            + WAITS
            + "cp \"$IN\" \"$TASUKI_FOLDER/a.tfvars\" \"$TASUKI_FILES\" && exit 3",
        Erasure.AT_THE_END);
    awaitReady();
    awaitEraser();
    assertThat(filesWithTheValue()).contains("/given/IN/plan", "/a.tfvars", "/folder.tar.gz");

    sh("echo >gate");

    await(() -> filesWithTheValue().isEmpty());
    assertThat(end().state()).isEqualTo(ended(3));
    assertThat(text(end().stdout())).isEqualTo("ready\n");
  }

  @Test
  void aFileThatIsNotFetchedInTimeExpiresAndTheResultStays() throws IOException {
    place = place(withClock("erase_in_time", shell("")));
    startWithSecrets(
        "cp \"$IN\" \"$TASUKI_FILES\"; echo \"$TASUKI_FILES/plan\"; echo kept >\"$OLD/report\"",
        Erasure.AFTER_A_WAIT);
    var plan = new ReturnedFile("out", text(end().stdout()).strip(), true);
    awaitEraser();
    assertThat(fetch(plan)).asString().isEqualTo(SENSITIVE);

    await(this::isEmptiedAnHourLater);

    assertThat(end().state()).isEqualTo(ended(0));
    assertFails(() -> fetch(plan), RunbookError.TARGET_INVALID, "no worker fetched");
    assertFails(() -> fetch("a.tfvars"), RunbookError.TARGET_INVALID, "no worker fetched");
    assertThat(fetch(home.resolve("report").toString())).asString().isEqualTo("kept\n");
  }

  @Test
  void aReservationThatIsFilledAndNeverStartedIsRevokedAndEmptied() throws IOException {
    ScriptLaunch script = withSecrets("touch \"$OLD/ran\"", Erasure.AFTER_A_WAIT);
    ShellPlace lost = place(withClock("erase_in_time", withoutStart()));
    assertFails(
        () -> lost.start(reservation, script, () -> {}), RunbookError.OUTCOME_UNKNOWN, "confirmed");
    assertThat(filesWithTheValue()).contains("/given/IN/plan", "/a.tfvars");

    await(this::isEmptiedAnHourLater);
    place.start(reservation, script, () -> {});

    assertThat(end().state()).isEqualTo(new ScriptState.NeverBegan());
    assertThat(home.resolve("ran")).doesNotExist();
  }

  /** The eraser renews its marker each time that it has looked at the script. */
  private void awaitEraser() {
    String marker = FOLDER + "/eraser";
    sh("touch -t 200001010000 " + marker);
    await(() -> succeeds("[ $(echo " + marker + ") -nt path ]"));
  }

  /** The shell that runs this function reads its time from "clock", in hundredths of a second. */
  private RemoteShell withClock(String function, RemoteShell shell) {
    sh("echo 0 >clock");
    String call = "\n" + function + " \"";
    String clock = "\nread_uptime() { read -r _now <\"" + home.resolve("clock") + "\"; }";
    return (request, timeout, fence) ->
        shell.run(
            new String(request, UTF_8).replace(call, clock + call).getBytes(UTF_8), timeout, fence);
  }

  private boolean isEmptiedAnHourLater() {
    passAnHour();
    return filesWithTheValue().isEmpty();
  }

  private void passAnHour() {
    sh("echo $(($(cat clock) + " + HOUR.toMillis() / 10 + ")) >later && mv later clock");
  }

  private RemoteShell withoutStart() {
    return (request, timeout, fence) ->
        new String(request, UTF_8).contains("; (start) ")
            ? new ShellResult(-1, "", "")
            : shell("").run(request, timeout, fence);
  }

  @Test
  void aLaterCleanupEmptiesAFolderWhoseEraserHasDiedAndNoOther() throws IOException {
    Reservation later = place.reserve("later", LONG);
    // This is what a reboot leaves of a script that was running.
    startWithSecrets("true", Erasure.NEVER);
    assertThat(end().state()).isEqualTo(ended(0));
    sh("cd " + FOLDER + " && mv exit.0 pending && touch eraser");
    place.cleanUp(later);
    assertThat(filesWithTheValue()).isNotEmpty();

    sh("touch -t 200001010000 " + FOLDER + "/eraser");
    place.cleanUp(place.reserve("later", LONG));

    await(() -> filesWithTheValue().isEmpty());
    assertThat(end().state()).isInstanceOf(ScriptState.Lost.class);
  }

  private void startWithSecrets(String text, Erasure erasure) throws IOException {
    place.start(reservation, withSecrets(text, erasure), () -> {});
  }

  private ScriptLaunch withSecrets(String text, Erasure erasure) throws IOException {
    Path stack = Files.createDirectory(home.resolve("stack"));
    Files.writeString(stack.resolve("a.tfvars"), SENSITIVE);
    byte[] plan = SENSITIVE.getBytes(UTF_8);
    return new ScriptLaunch(
        List.of("sh"),
        text,
        Map.of("OLD", home.toString()),
        Map.of(),
        LONG,
        Map.of(
            "IN",
            new CarriedFile(FileReference.of("plan", plan), () -> plan),
            ScriptLaunch.FOLDER,
            FolderArchive.of(new FolderOnDisk(stack).packed(), Optional.of(KEY))),
        ScriptLaunch.Role.PLAIN,
        erasure);
  }

  /** It looks into compressed files too. */
  private String filesWithTheValue() {
    String search = "for f; do gzip -dcf <\"$f\" | grep -aq " + SENSITIVE + " && echo \"$f\"; done";
    return LocalShell.sh(home, "find state -type f -size +0 -exec sh -c '" + search + "' sh {} +")
        .stdout();
  }

  private byte[] fetch(String path) {
    return fetch(new ReturnedFile("out", path, false));
  }

  private byte[] fetch(ReturnedFile file) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    place.fetch(reservation, file, content::writeBytes);
    return content.toByteArray();
  }

  private void startWith(CarriedFile file, String text) {
    place.start(
        reservation,
        new ScriptLaunch(
            List.of("sh"),
            text,
            Map.of(),
            Map.of(),
            LONG,
            Map.of("IN", file),
            ScriptLaunch.Role.PLAIN,
            Erasure.NEVER),
        () -> {});
  }

  @Test
  void anIncompleteAnswerProvesNothing() {
    ShellPlace cut = place(shell("sh | head -n 1; exit;"));

    assertFails(
        () -> cut.start(reservation, launch("exit 5", LONG), () -> {}),
        RunbookError.OUTCOME_UNKNOWN,
        "confirmed");
    assertFails(
        () -> cut.observe(reservation, 0, 0, LONG), RunbookError.TARGET_TRANSIENT, "complete");
    assertThat(end().state()).isEqualTo(ended(5));
  }

  RemoteShell shell(String profile) {
    LocalShell shell =
        new LocalShell(
            home, List.of("sh", "-c", "unset HOME; read -r PATH <path; " + profile + " sh"));
    return (request, timeout, fence) -> shell.run(delivered(request), timeout, fence);
  }

  ShellPlace place(RemoteShell shell) {
    return place(shell, new ShellLimits(64 * 1024, 128 * 1024, Duration.ofMillis(200), HOUR));
  }

  private ShellPlace place(RemoteShell shell, ShellLimits limits) {
    return new ShellPlace(
        shell, () -> new PlaceDescription("here", "test", Map.of()), state(), limits);
  }

  private Optional<String> state() {
    return Optional.of(home.resolve("state").toString());
  }

  private static ScriptLaunch launch(String text, Duration limit) {
    return new ScriptLaunch(List.of("sh"), text, Map.of(), Map.of(), limit);
  }

  void start(String text) {
    place.start(reservation, launch(text, LONG), () -> {});
  }

  private void start(String text, ScriptLaunch.Role role, Duration limit) {
    place.start(
        reservation,
        new ScriptLaunch(
            List.of("sh"), text, Map.of(), Map.of(), limit, Map.of(), role, Erasure.NEVER),
        () -> {});
  }

  ScriptObservation now() {
    return place.observe(reservation, 0, 0, Duration.ZERO);
  }

  ScriptObservation end() {
    return place.observe(reservation, 0, 0, LONG);
  }

  private static ScriptState ended(int code) {
    return new ScriptState.Ended(code, "", false);
  }

  void awaitReady() {
    await(() -> text(now().stdout()).equals("ready\n"));
  }

  static void await(BooleanSupplier condition) {
    assertThat(Await.until(Duration.ofSeconds(30), condition)).isTrue();
  }

  boolean isAlive(String process) {
    String pid = sh("cat " + process + ".pid");
    return succeeds(
        OS.MAC.isCurrentOs()
            ? "ps -o state= -p " + pid + " | grep -qv Z"
            : "grep -q '^State:.[^ZX]' /proc/" + pid + "/status");
  }

  boolean succeeds(String command) {
    return LocalShell.sh(home, command).exitStatus() == 0;
  }

  String sh(String command) {
    ShellResult result = LocalShell.sh(home, command);
    assertThat(result.exitStatus()).as(result.stderr()).isZero();
    return result.stdout().strip();
  }

  private static String text(List<OutputChunk> chunks) {
    return chunks.stream()
        .map(chunk -> new String(chunk.bytes(), UTF_8))
        .collect(Collectors.joining());
  }

  static void assertFails(Runnable call, RunbookError error, String words) {
    assertThatThrownBy(call::run)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(error));
  }
}
