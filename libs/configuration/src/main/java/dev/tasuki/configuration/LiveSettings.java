package dev.tasuki.configuration;

import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.configuration.customise.RunbookSettings;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.BoardShifts;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The sections of tasuki.yml that are replaced, all at once, while a process runs. Ask for them at
 * each use: whatever keeps one in a field goes on trusting a member who was removed. Thread-safe.
 */
public final class LiveSettings {
  /** The chart leaves the same keys out of the checksum that replaces its pods. */
  public static final List<String> RELOADED =
      List.of(
          "alerts",
          "api",
          FixSetting.KEY,
          "people",
          "policy",
          RunbookSettings.KEY,
          Runner.KEY,
          "severities",
          "shipped");

  /** These name targets and systems, and so wait for a restart together with them. */
  private static final List<String> NAMING =
      List.of("alerts", FixSetting.KEY, RunbookSettings.KEY, "shipped");

  private static final List<String> NAMED = List.of("accounts", "clusters", "systems");

  /** Of {@code incidents}, only the rules of the severities are replaced. */
  public record Sections(
      People people,
      Policy policy,
      ApiSettings api,
      IncidentSettings incidents,
      Starts starts,
      SortedMap<String, Runner> runners) {}

  /** Which runbooks there are, with which values, and whose alerts start them. */
  public record Starts(
      Optional<List<String>> shipped,
      List<RunbookSettings> runbookSettings,
      List<FixSetting> fixes,
      SortedMap<String, Integration> alerts) {
    public Starts {
      runbookSettings = List.copyOf(runbookSettings);
      fixes = List.copyOf(fixes);
      alerts = SortedMaps.copyOf(alerts);
    }
  }

  private final FileVersion started;
  private final List<Consumer<FileState>> listeners = new CopyOnWriteArrayList<>();
  private volatile FileVersion version;
  private volatile Sections written;
  private Sections accepted;
  private FileVersion startsFrom;
  private Optional<FileVersion> revoking = Optional.empty();
  private volatile FileState state;
  private volatile People people;
  private OnCallBoard board = OnCallBoard.EMPTY;
  private Optional<Text> outage = Optional.empty();

  public LiveSettings(Sections sections, FileVersion version) {
    this.started = version;
    this.startsFrom = version;
    this.version = version;
    this.written = sections;
    this.accepted = sections;
    this.people = sections.people();
    this.state = new FileState(version.digest(), Optional.empty(), Optional.empty(), List.of());
  }

  /** Settings that come from no file. */
  public LiveSettings(Sections sections) {
    this(sections, FileVersion.NONE);
  }

  /** Other sections, which count as those of the same file. */
  LiveSettings with(Sections sections) {
    return new LiveSettings(sections, version);
  }

  /** As the file in force has them. */
  public Sections written() {
    return written;
  }

  /** With the takeovers, and the shifts from PagerDuty, that this process has followed. */
  public People people() {
    return people;
  }

  /**
   * Lets the on-call schedules follow a board.
   *
   * @param outage why it may be out of date
   */
  public synchronized void follow(OnCallBoard board, Optional<Text> outage) {
    this.board = board;
    this.outage = outage;
    this.people = BoardShifts.apply(written.people(), board, outage);
  }

  public FileState state() {
    return state;
  }

  /** The listener is called after each file that came into force or was refused. */
  public void onChange(Consumer<FileState> listener) {
    listeners.add(listener);
  }

  synchronized List<String> acceptedTexts() {
    return List.of(started.text(), startsFrom.text(), version.text());
  }

  synchronized Optional<String> revokingText() {
    return revoking.map(FileVersion::text);
  }

  FileVersion version() {
    return version;
  }

  /** Puts the sections of a file that was just read into force. */
  synchronized void replace(LiveSettings read, Instant now) {
    Sections next = read.written;
    IncidentSettings kept = written.incidents();
    List<String> needsRestart = new ArrayList<>(started.differences(read.version));
    needsRestart.removeAll(RELOADED);
    Starts starts = written.starts();
    if (Collections.disjoint(needsRestart, NAMED)) {
      starts = next.starts();
      startsFrom = read.version;
    }
    startsFrom.differences(read.version).stream()
        .filter(NAMING::contains)
        .forEach(needsRestart::add);
    // Its default depends on the groups.
    if (!needsRestart.contains("incidents")
        && !kept.rules().csirt().equals(next.incidents().rules().csirt())) {
      needsRestart.add("incidents.csirt");
    }
    written =
        new Sections(
            next.people(),
            next.policy(),
            next.api(),
            kept.withSeveritiesOf(next.incidents()),
            starts,
            next.runners());
    accepted = written;
    revoking = Optional.empty();
    follow(board, outage);
    version = read.version;
    tell(new FileState(version.digest(), Optional.of(now), Optional.empty(), needsRestart));
  }

  /**
   * Revokes the access that a rejected file no longer grants. Without a rejected file, restores the
   * last accepted settings.
   */
  synchronized void keepOnly(Optional<LiveSettings> refused) {
    revoking = refused.map(LiveSettings::version);
    written = refused.map(read -> withRemovals(accepted, read.written)).orElse(accepted);
    follow(board, outage);
  }

  /** Notes why the file that is there now is not in force; empty once it is the one in force. */
  synchronized void refuse(Optional<String> why) {
    if (!why.equals(state.refused())) {
      tell(state.withRefusal(why));
    }
  }

  private void tell(FileState next) {
    state = next;
    listeners.forEach(listener -> listener.accept(next));
  }

  private static Sections withRemovals(Sections inForce, Sections refused) {
    return new Sections(
        Removals.apply(inForce.people(), refused.people()),
        inForce.policy(),
        inForce.api().keepingOnlyClientsOf(refused.api()),
        inForce.incidents(),
        inForce.starts(),
        inForce.runners());
  }
}
