package dev.tasuki.sandbox.demo;

import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.sandbox.controlplane.RealCluster;
import dev.tasuki.sandbox.scenario.OpenSandbox;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of {@code up --runbooks} and {@code --settings}: gives their groups members, and tells
 * their problems.
 */
final class OwnRunbooks {
  private static final Pattern GROUP = Pattern.compile("[\"'](@(?!owner\\b)[a-z][-a-z0-9]*)[\"']");

  private final OpenSandbox open;
  private final List<Path> folders;
  private final Screen screen;
  private final FileWatch watch;
  private final Optional<OwnSettings> settings;
  private Optional<OwnSettings.Sections> inForce = Optional.empty();

  /** A group stays, since an open run may name it. */
  private final SortedSet<String> groups = new TreeSet<>();

  OwnRunbooks(OpenSandbox open, List<Path> folders, Optional<OwnSettings> settings, Screen screen)
      throws IOException {
    this.settings = settings;
    this.open = open;
    this.folders = folders;
    this.screen = screen;
    this.watch = new FileWatch(folders);
  }

  void loadIfChanged() throws IOException {
    if (watch.changed().isPresent() || settings.filter(OwnSettings::hasChanged).isPresent()) {
      try {
        load();
      } catch (RunbookException e) {
        screen.out().println(e.getMessage());
        screen.line(Text.of("demo.up.settings.refused").in(screen.language()));
      }
    }
  }

  /** Throws {@code CONFIGURATION_INVALID} if the sandbox's configuration has a mistake. */
  void load() throws IOException {
    Problems unreadable = new Problems();
    // A test that fails keeps no runbook from running.
    List<SourceText> files =
        RunbookFolders.read(folders, unreadable).stream()
            .filter(file -> !file.file().endsWith(".test.yaml"))
            .toList();
    Optional<OwnSettings.Sections> wanted = settings.map(it -> it.read(screen.language()));
    Stream.concat(
            files.stream().map(SourceText::content),
            wanted.map(it -> it.taken().toString()).stream())
        .flatMap(text -> GROUP.matcher(text).results())
        .forEach(found -> groups.add(found.group(1)));
    configure(wanted);
    Loaded loaded = ConfigurationReader.read(open.sandbox().configuration(), new TreeMap<>());
    if (loaded.configuration().isEmpty()) {
      configure(inForce);
      throw new RunbookException(
          RunbookError.CONFIGURATION_INVALID, Text.literal("\n" + loaded.text(screen.language())));
    }
    TasukiConfiguration configuration = loaded.configuration().get();
    if (wanted.isPresent() && !wanted.equals(inForce)) {
      apply(wanted.get());
      prepareOwnActions(configuration);
    }
    if (folders.isEmpty() && settings.isEmpty()) {
      return;
    }
    List<Problem> problems = new ArrayList<>(unreadable.sorted());
    problems.addAll(configuration.ownActions().problems());
    problems.addAll(SingleFiles.check(files, List.of(), loaded.configuration()));
    SourceTexts sources =
        new SourceTexts(Stream.concat(files.stream(), loaded.source().stream()).toList());
    screen.out().print(ProblemRenderer.text(problems, sources, screen.language()));
    boolean sound = problems.stream().noneMatch(problem -> problem.severity() == Severity.ERROR);
    if (!sound || !folders.isEmpty()) {
      screen.line(
          Text.of(sound ? "demo.up.loaded" : "demo.up.left-out", files.size())
              .in(screen.language()));
    }
  }

  /** Gives plug-ins their rights in the cluster, and workflows their namespaces. */
  private void prepareOwnActions(TasukiConfiguration configuration) {
    List<DeclaredAction> actions = configuration.ownActions().all();
    if (actions.isEmpty()) {
      return;
    }
    List<String> names = actions.stream().map(DeclaredAction::name).toList();
    screen.line(
        Text.of("demo.up.settings.actions", String.join(", ", names)).in(screen.language()));

    if (open.sandbox().kubernetes() instanceof RealCluster cluster) {
      cluster.allowAlso(
          ClusterRoles.of(
              actions.stream().map(one -> one.contract().facts(new TreeMap<>())).toList()));
    }

    String address = open.sandbox().temporalAddress();
    List<String> namespaces =
        configuration.workflows().values().stream()
            .filter(workflow -> workflow.route().address().equals(address))
            .map(workflow -> workflow.route().namespace())
            .distinct()
            .toList();
    for (String namespace : namespaces) {
      open.sandbox().ensureNamespace(namespace);
      screen.line(Text.of("demo.up.settings.namespace", namespace, address).in(screen.language()));
    }
  }

  private void configure(Optional<OwnSettings.Sections> own) throws IOException {
    open.configure(List.copyOf(groups), all -> own.map(it -> it.over(all)).orElse(all));
  }

  private void apply(OwnSettings.Sections wanted) throws IOException {
    Locale language = screen.language();
    if (inForce.filter(it -> !it.needingARestart().equals(wanted.needingARestart())).isPresent()) {
      screen.line(Text.of("demo.up.settings.restart").in(language));
      open.restartApplications();
    }
    inForce = Optional.of(wanted);
    screen.line(Text.of("demo.up.settings", settings.orElseThrow().file()).in(language));
    if (!wanted.ignored().isEmpty()) {
      screen.line(
          Text.of(
                  "demo.up.settings.ignored",
                  TerminalText.line(String.join(", ", wanted.ignored())))
              .in(language));
    }
    if (!wanted.sshRunners().isEmpty()) {
      screen.line(
          Text.of("demo.up.settings.hosts", String.join(", ", wanted.sshRunners())).in(language));
    }
    if (!wanted.systems().isEmpty()) {
      screen.line(
          Text.of("demo.up.settings.real", String.join(", ", wanted.systems())).in(language));
    }
  }
}
