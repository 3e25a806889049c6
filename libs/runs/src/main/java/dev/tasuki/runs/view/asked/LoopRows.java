package dev.tasuki.runs.view.asked;

import dev.tasuki.runs.view.loop.CoveredLoop;
import dev.tasuki.runs.view.loop.ItemGroup;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of an approval request about its loops: which items, at what pace, and for how long. */
record LoopRows(OpenApproval request, Locale language) {
  private static final int NAMED_WAVES = 6;

  void addTo(CardRows rows) {
    rows.add(CardRow.Place.WARNING, "again", lines(loop -> Stream.of(loop.earlierText())));
    rows.add(CardRow.Place.WARNING, "differing", lines(LoopRows::differing));
    rows.add(
        CardRow.Place.SUBJECT, "items", lines(loop -> Stream.concat(items(loop), repeats(loop))));
    rows.add(CardRow.Place.SUBJECT, "pace", lines(loop -> Stream.of(pace(loop))));
    rows.add(CardRow.Place.SUBJECT, "stops", lines(loop -> Stream.of(stops(loop))));
    request
        .window()
        .map(it ->
            Text.of(
                "asked.items.window",
                DurationText.write(it.longest()),
                DurationText.write(it.standstill())))
        .ifPresent(it -> rows.add(CardRow.Place.SUBJECT, "window", it.in(language)));
  }

  /** How many items have a step like this one, if the view is folded. */
  int itemsLike(String step) {
    return request.loops().stream()
        .flatMap(loop -> loop.groups().stream())
        .filter(group -> step.startsWith(group.path() + "/"))
        .mapToInt(ItemGroup::count)
        .reduce(1, (outer, inner) -> outer * inner);
  }

  private List<String> lines(Function<CoveredLoop, Stream<Text>> ofLoop) {
    return request.loops().stream().flatMap(ofLoop).map(it -> it.in(language)).distinct().toList();
  }

  private static Stream<Text> items(CoveredLoop loop) {
    return loop.groups().stream()
        .limit(1)
        .map(usual -> {
          String named = String.join(", ", usual.names());
          int more = loop.items() - usual.names().size();
          return Text.of(
              "asked.items.list",
              loop.items(),
              more == 0 ? Text.literal(named) : Text.of("view.items.names", named, more));
        });
  }

  private static Stream<Text> repeats(CoveredLoop loop) {
    return loop.repeats().map(why -> Text.of("asked.items.repeats", why)).stream();
  }

  /** Without a majority, no item is an exception. */
  private static Stream<Text> differing(CoveredLoop loop) {
    List<Text> lines = new ArrayList<>();
    if (!loop.groups().isEmpty() && loop.groups().getFirst().count() * 2 > loop.items()) {
      loop.groups().stream()
          .skip(1)
          .forEach(group -> lines.add(Text.join(": ", LoopCard.names(group), group.detailText())));
    }
    if (loop.others() > 0) {
      lines.add(Text.of("asked.items.others", loop.others()));
    }
    return lines.stream();
  }

  private static Text pace(CoveredLoop loop) {
    List<Integer> waves = loop.waves();
    int atOnce = Math.min(loop.atOnce(), waves.stream().mapToInt(it -> it).max().orElse(1));
    if (waves.size() < 2) {
      return Text.of("asked.items.at-once", atOnce);
    }
    String sizes =
        waves.stream().limit(NAMED_WAVES).map(String::valueOf).collect(Collectors.joining(", "));
    return Text.of(
        "asked.items.waves",
        waves.size(),
        sizes + (waves.size() > NAMED_WAVES ? ", …" : ""),
        atOnce);
  }

  private static Text stops(CoveredLoop loop) {
    Text stops =
        loop.tolerate() == 0
            ? Text.of("asked.items.stops", loop.stopAfter())
            : Text.of("asked.items.tolerates", loop.tolerate() + loop.stopAfter(), loop.tolerate());
    return loop.uncounted().isEmpty()
        ? stops
        : Text.of("asked.items.uncounted", stops, String.join(", ", loop.uncounted()));
  }
}
