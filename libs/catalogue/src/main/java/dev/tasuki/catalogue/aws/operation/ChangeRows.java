package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.EffectRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.FactsRead;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.RowRead;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads {@code changes} of a reviewed table, and the {@code looks} that they name. */
final class ChangeRows {
  private static final SortedMap<String, Risk> RISKS =
      words(EnumSet.complementOf(EnumSet.of(Risk.READ)));
  private static final SortedMap<String, Repeat> REPEATS =
      words(EnumSet.complementOf(EnumSet.of(Repeat.ATTACH)));

  private final String service;
  private final MappingReader root;
  private final SortedMap<String, RowRead> looks;

  ChangeRows(String service, MappingReader root) {
    this.service = service;
    this.root = root;
    looks =
        each(
            root,
            "looks",
            look ->
                new RowRead(
                    look.requireText("by").orElse(""), tree(look, "with"), texts(look, "absent")));
  }

  SortedMap<String, ReviewedRow> all() {
    return each(root, "changes", this::row);
  }

  private ReviewedRow row(MappingReader row) {
    Repeat repeat = required(row, "repeat", REPEATS).orElse(Repeat.ASK);
    return new ReviewedRow(
        true,
        Optional.empty(),
        row.text("summary"),
        required(row, "risk", RISKS).orElse(Risk.IRREVERSIBLE),
        repeat,
        texts(row, "done"),
        facts(row),
        repeat == Repeat.PROBE ? probe(row) : Optional.empty(),
        row.mapping("undo")
            .map(undo -> whole(undo, this::undo))
            .or(() -> row.text("no-undo").map(Inverse.NotNeeded::new))
            .orElse(new Inverse.Unknown()));
  }

  private Optional<FactsRead> facts(MappingReader row) {
    SortedMap<String, String> values = expressions(row, "facts");
    return values.isEmpty()
        ? Optional.empty()
        : required(row, "look", looks)
            .map(look -> new FactsRead(look, values, expressions(row, "after")));
  }

  private Optional<EffectRead> probe(MappingReader row) {
    row.require("probe");
    return row.mapping("probe").flatMap(keys -> whole(keys, probe -> probe(row, probe)));
  }

  private Optional<EffectRead> probe(MappingReader row, MappingReader probe) {
    String happened = probe.requireText("happened").orElse("false");
    String notHappened = probe.text("not-happened").orElse("false");
    SortedMap<String, Object> answer = tree(probe, "answer");
    return probe
        .word("look", looks)
        .or(() -> required(row, "look", looks))
        .map(look -> new EffectRead(look, happened, notHappened, answer));
  }

  private Inverse undo(MappingReader undo) {
    List<String> inputs = new ArrayList<>(List.of("region"));
    texts(undo, "with").forEach(param -> inputs.add("params." + param));
    Inverse.ByAction inverse =
        Inverse.ByAction.of("aws.call", inputs.toArray(String[]::new))
            .setting("service", service)
            .setting("operation", undo.requireText("by").orElse(""));
    return undo.bool("asked").orElse(false) ? inverse.askedFor() : inverse;
  }

  private static <T> SortedMap<String, T> each(
      MappingReader root, String key, Function<MappingReader, T> reader) {
    SortedMap<String, T> read = new TreeMap<>();
    for (YamlNode.Entry entry : root.entries(key)) {
      MappingReader.of(entry.value(), Text.literal(entry.name()), root.problems())
          .ifPresent(keys -> read.put(entry.name(), whole(keys, reader)));
    }
    return read;
  }

  /** A key that the reader does not ask for is a mistake. */
  private static <T> T whole(MappingReader keys, Function<MappingReader, T> reader) {
    T read = reader.apply(keys);
    keys.done();
    return read;
  }

  private static <T> Optional<T> required(
      MappingReader row, String key, SortedMap<String, T> words) {
    return row.require(key).flatMap(_ -> row.word(key, words));
  }

  private static SortedMap<String, Object> tree(MappingReader row, String key) {
    SortedMap<String, Object> tree = new TreeMap<>();
    row.entries(key).forEach(entry -> tree.put(entry.name(), YamlNode.toJson(entry.value())));
    return Collections.unmodifiableSortedMap(tree);
  }

  private static SortedMap<String, String> expressions(MappingReader row, String key) {
    SortedMap<String, String> expressions = new TreeMap<>();
    tree(row, key).forEach((name, expression) -> expressions.put(name, expression.toString()));
    return Collections.unmodifiableSortedMap(expressions);
  }

  private static List<String> texts(MappingReader row, String key) {
    return row.texts(key).stream().map(YamlNode.Scalar::text).toList();
  }

  private static <E extends Enum<E>> SortedMap<String, E> words(Set<E> constants) {
    SortedMap<String, E> words = new TreeMap<>();
    constants.forEach(constant -> words.put(constant.name().toLowerCase(Locale.ROOT), constant));
    return words;
  }
}
