package dev.tasuki.runbook.parse.step;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.ItemCount;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.parse.FileContext;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.NameRules;
import dev.tasuki.runbook.parse.WrittenList;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Reads {@code steps}, {@code steps} with {@code foreach}, and {@code parallel}. */
public final class GroupParser {
  private static final int MOST_ITEMS = 10_000;
  private static final int MOST_AT_ONCE = 100;
  private static final int USUAL_ITEMS = 50;

  private final StepParser steps;
  private final FileContext file;

  public GroupParser(StepParser steps) {
    this.steps = steps;
    this.file = steps.file;
  }

  /** These steps, with the time and the cover that every kind of group may have. */
  Step.Group around(Step.Head head, MappingReader reader, List<Step> inside) {
    Optional<Template> timeout = reader.text("timeout").map(Template::new);
    if (reader.find("timeout").isEmpty()) {
      file.misplaced(reader, "on-timeout", Text.of("group.without-timeout"));
    }
    OnTimeout late = reader.word("on-timeout", Keywords.ON_TIMEOUT).orElse(OnTimeout.HOLD);
    return new Step.Group(head, inside, new CoverParser(steps).cover(reader), timeout, late);
  }

  public Step group(Step.Head head, MappingReader reader) {
    return around(
        head,
        reader,
        inside(head, reader, "steps", Text.of("group.empty", Text.of("subject.group"))));
  }

  public Step parallel(Step.Head head, MappingReader reader) {
    List<Step> inside = inside(head, reader, "parallel", Text.of("parallel.empty"));
    Step.Group group = around(head, reader, inside);
    return new Step.Parallel(head, inside, group.cover(), group.timeout(), group.onTimeout());
  }

  public Optional<Step> loop(Step.Head head, MappingReader reader) {
    Optional<MappingReader> foreach = reader.mapping("foreach");
    Step.Group group =
        around(
            head,
            reader,
            inside(head, reader, "steps", Text.of("group.empty", Text.of("subject.loop"))));
    return foreach.flatMap(keys -> loop(group, keys));
  }

  private static Optional<Step> loop(Step.Group group, MappingReader reader) {
    Optional<String> in =
        reader.find("in").orElse(null) instanceof Listing list
            ? Optional.of(WrittenList.expression(list))
            : reader.requireText("in");
    Optional<Scalar> as = reader.requireScalar("as");
    boolean named =
        as.filter(name -> NameRules.checkName(name, Text.of("subject.item"), reader.problems()))
            .isPresent();
    List<ItemCount> waves =
        reader.texts("waves").stream().flatMap(it -> count("waves", it, reader).stream()).toList();
    Optional<ItemCount> tolerate =
        reader.scalar("tolerate").flatMap(it -> count("tolerate", it, reader));
    int max = reader.whole("max", 1, MOST_ITEMS).orElse((long) USUAL_ITEMS).intValue();
    long usualAtOnce = waves.isEmpty() ? 1 : Math.min(max, MOST_AT_ONCE);
    int atMost = reader.whole("at-most", 1, MOST_AT_ONCE).orElse(usualAtOnce).intValue();
    Optional<String> repeats = reader.text("repeats").filter(why -> !why.isBlank());
    int stopAfter = reader.whole("stop-after", 1, MOST_ITEMS).orElse(1L).intValue();
    reader.done();
    if (in.isEmpty() || !named) {
      return Optional.empty();
    }
    return Optional.of(
        new Step.Loop(
            group.head(),
            new Expression(in.get()),
            as.get().text(),
            atMost,
            max,
            stopAfter,
            group.steps(),
            group.cover(),
            group.timeout(),
            group.onTimeout(),
            waves,
            tolerate,
            repeats));
  }

  private static Optional<ItemCount> count(String key, Scalar written, MappingReader reader) {
    Optional<ItemCount> count = ItemCount.parse(written.text());
    if (count.isEmpty()) {
      reader
          .problems()
          .error(
              RunbookError.VALUE_OUT_OF_BOUNDS,
              written.place(),
              Text.of("loop.no-count", key, written.text()),
              Text.of("loop.no-count.hint"));
    }
    return count;
  }

  private List<Step> inside(Step.Head head, MappingReader reader, String key, Text ifNone) {
    List<YamlNode> items = reader.list(key);
    if (items.isEmpty() && reader.find(key).map(Listing.class::isInstance).orElse(true)) {
      file.problems.error(
          RunbookError.KEY_MISSING, reader.keyPlace(key), ifNone, Text.of("group.empty.hint"));
    }
    return steps.inside(head).steps(items);
  }
}
