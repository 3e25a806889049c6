package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.LoopText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.loop.LoopItem;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.values.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "show", description = "Shows a run's state, its changes and what to do next.")
public final class ShowCommand extends OneRunCommand {
  private static final int MOST_REREADS = 2;

  @Option(names = "--watch", description = "Shows the run until it ends.")
  boolean watch;

  @Option(
      names = "--details",
      description =
          "Shows every step with its conditions, script output, and all inputs and ids of an approval request.")
  boolean details;

  @Option(names = "--items", description = "Lists every item of its long loops, failures first.")
  boolean items;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description =
          "Lists only the items that are unknown, failed, unreachable, skipped, running, undone, done or waiting. \"failed\" includes the unreachable ones.")
  String state = "";

  @Option(
      names = "--item",
      paramLabel = "NAME",
      description = "Shows the steps of this loop item, by its name or its path.")
  String item = "";

  @Option(
      names = "--csv",
      paramLabel = "OUTPUT",
      description = "Prints this output, a list, as CSV.")
  String csv = "";

  @Option(
      names = "--preview",
      description = "Prints the whole text of its previews, such as a plan.")
  boolean preview;

  @Option(names = "--files", description = "Lists the files that it was given or has returned.")
  boolean files;

  @Option(names = "--download", paramLabel = "FOLDER", description = "Saves those files there.")
  Optional<Path> download = Optional.empty();

  @Override
  public ExitCode execute() {
    if (!csv.isEmpty()) {
      byte[] table = api().bytes(RunPaths.whole(run) + "/tables/" + Api.encoded(csv));
      terminal().print(new String(table, StandardCharsets.UTF_8));
      return ExitCode.DONE;
    }
    if (preview) {
      Api api = api();
      new WholePreviews(api, terminal(), api.get(RunPaths.whole(run), RunPage.class).value().view())
          .printAll();
      return ExitCode.DONE;
    }
    if (files || download.isPresent()) {
      showFiles();
      return ExitCode.DONE;
    }
    if (items || !state.isEmpty()) {
      listItems();
      return ExitCode.DONE;
    }
    RunWatch view = new RunWatch(api(), terminal(), output, language(), details).about(item);
    if (watch) {
      return view.untilOver(run);
    }
    view.once(run);
    return ExitCode.DONE;
  }

  private void showFiles() {
    Terminal screen = output == Output.json ? terminal().printingToErr() : terminal();
    FileDownloads downloads = new FileDownloads(api(), screen, run);
    List<RunFile> all = downloads.list();
    download.ifPresent(folder -> downloads.save(all, folder));
    if (output == Output.json) {
      terminal().print(Json.write(all) + "\n");
    } else if (download.isEmpty() || all.isEmpty()) {
      downloads.print(all);
    }
  }

  private void listItems() {
    Api api = api();
    SequencedMap<String, LoopItem> found = new LinkedHashMap<>();
    RunView view = readPages(api, found);
    for (int again = 0; again < MOST_REREADS && missing(view, found) > 0; again++) {
      view = readPages(api, found);
    }
    if (missing(view, found) > 0) {
      terminal().complain(text("cli.items.moved", missing(view, found)));
    }
    List<LoopItem> all =
        found.values().stream().sorted(Comparator.comparing(LoopItem::state)).toList();
    if (output == Output.json) {
      terminal().print(Json.write(all) + "\n");
    } else {
      List<String> lines =
          all.isEmpty()
              ? withoutItems(view)
              : new LoopText(terminal().runStyle(false)).items(view, all);
      terminal().print(String.join("\n", lines) + "\n");
    }
  }

  private List<String> withoutItems(RunView view) {
    if (view.loops().isEmpty() || state.isEmpty()) {
      return List.of(text("cli.items.none"));
    }
    List<String> lines = new ArrayList<>(List.of(text("cli.items.none-in-state", state)));
    LoopCard.of(view, language(), UnaryOperator.identity())
        .forEach(loop -> lines.add(TerminalText.line(loop.headline())));
    return List.copyOf(lines);
  }

  /** "failed" takes the unreachable items too, as "retry-failed" and "rerun-failed" do. */
  private List<String> states() {
    return state.equals(ItemState.FAILED.word())
        ? List.of(state, ItemState.UNREACHABLE.word())
        : List.of(state);
  }

  /** Adds the items of every page, and returns the last page. */
  private RunView readPages(Api api, Map<String, LoopItem> found) {
    List<RunView> last = new ArrayList<>();
    states().forEach(one -> last.add(readPages(api, one, found)));
    return last.getLast();
  }

  private RunView readPages(Api api, String only, Map<String, LoopItem> found) {
    RunView view;
    int number = 0;
    do {
      view = page(api, ItemSelection.read(item, only, ++number)).view();
      view.loops().forEach(loop -> loop.items().forEach(it -> found.put(it.path(), it)));
    } while (view.loops().stream().anyMatch(LoopView::more));
    return view;
  }

  /** Pages are sorted by state, so an item that begins can move to one that was read already. */
  private int missing(RunView view, Map<String, LoopItem> found) {
    int counted = 0;
    for (String word : states()) {
      Optional<ItemState> only = ItemState.ofWord(word);
      counted += view.loops().stream().mapToInt(it -> only.map(it::count).orElse(it.total())).sum();
    }
    return counted - found.size();
  }
}
