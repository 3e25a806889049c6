package dev.tasuki.runbook.parse;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Writes the {@code region} at the top of a file into each call that takes one and names none. That
 * happens before the file is parsed, so checks, approvals and digests are as if each call had it.
 */
public final class DefaultRegion {
  static final String KEY = "region";

  /** The keys below which further steps stand. Others hold data, which may look like a step. */
  public static final Set<String> STEPS =
      Set.of(
          "preflight",
          "decide",
          "protect",
          "act",
          "verify",
          "steps",
          "parallel",
          "choose",
          "otherwise",
          "undo",
          "finally",
          "probe",
          "finish");

  private final Catalogue catalogue;
  private final Map<String, Boolean> runnableTakesIt = new HashMap<>();
  private final Map<String, Boolean> guardTakesIt = new HashMap<>();

  /** If two files have the same id, the first wins. */
  public DefaultRegion(List<YamlFile> files, Catalogue catalogue) {
    this.catalogue = catalogue;
    for (YamlFile file : files) {
      file.defines()
          .ifPresent(id ->
              (file.kind().orElseThrow() == FileKind.GUARD ? guardTakesIt : runnableTakesIt)
                  .putIfAbsent(id, declaresRegion(file)));
    }
  }

  private static boolean declaresRegion(YamlFile file) {
    return file.mapping()
        .flatMap(root -> root.entry("parameters"))
        .filter(entry ->
            entry.value() instanceof Mapping parameters && parameters.entry(KEY).isPresent())
        .isPresent();
  }

  public YamlFile filled(YamlFile file) {
    return file.defines().isEmpty() ? file : file.with(filled(file.mapping().orElseThrow()));
  }

  public Mapping filled(Mapping root) {
    return root.entry(KEY)
        .filter(region -> region.value() instanceof Scalar)
        .map(region -> inStep(root, region))
        .orElse(root);
  }

  private Mapping inStep(Mapping step, Entry region) {
    List<Entry> entries = new ArrayList<>();
    boolean takesIt = takesRegion(step);
    for (Entry entry : step.entries()) {
      YamlNode value =
          switch (entry.name()) {
            case "with" -> takesIt ? with(entry.value(), region) : entry.value();
            case "guards", "premise" -> each(entry.value(), guard -> inGuard(guard, region));
            default ->
                STEPS.contains(entry.name())
                    ? each(entry.value(), inner -> below(inner, region))
                    : entry.value();
          };
      entries.add(new Entry(entry.key(), value));
    }
    if (takesIt && step.entry("with").isEmpty()) {
      Scalar key = region.key();
      entries.add(
          new Entry(
              new Scalar(key.place(), "with", key.style(), "with", key.layout()),
              new Mapping(step.place(), List.of(region))));
    }
    return new Mapping(step.place(), entries);
  }

  /** A step with another target works in that target's region. */
  private YamlNode below(YamlNode node, Entry region) {
    return node instanceof Mapping step && step.entry("target").isEmpty()
        ? inStep(step, region)
        : node;
  }

  private YamlNode inGuard(YamlNode use, Entry region) {
    if (use instanceof Scalar id && guardTakesIt.getOrDefault(id.text(), false)) {
      return new Mapping(
          id.place(), List.of(new Entry(id, new Mapping(id.place(), List.of(region)))));
    }
    if (use instanceof Mapping given) {
      return new Mapping(
          given.place(),
          given.entries().stream()
              .map(one ->
                  guardTakesIt.getOrDefault(one.name(), false)
                      ? new Entry(one.key(), with(one.value(), region))
                      : one)
              .toList());
    }
    return use;
  }

  private boolean takesRegion(Mapping step) {
    return runnableTakesIt.getOrDefault(text(step, "run") + text(step, "next"), false)
        || catalogue.find(text(step, "action")).stream()
            .flatMap(DefaultRegion::inputNames)
            .anyMatch(KEY::equals);
  }

  /** Avoids the whole schema of a shipped action, which is slow to read. */
  private static Stream<String> inputNames(ActionContract<?, ?> contract) {
    return DeclaredAction.of(contract)
        .map(declared -> declared.inputs().stream().map(ContractSchema.Input::name))
        .orElseGet(
            () -> Stream.of(contract.input().getRecordComponents()).map(RecordComponent::getName));
  }

  private static YamlNode with(YamlNode inputs, Entry region) {
    if (inputs instanceof Mapping given && given.entry(KEY).isEmpty()) {
      return new Mapping(
          given.place(), Stream.concat(given.entries().stream(), Stream.of(region)).toList());
    }
    return inputs instanceof YamlNode.Nothing
        ? new Mapping(inputs.place(), List.of(region))
        : inputs;
  }

  private static YamlNode each(YamlNode node, UnaryOperator<YamlNode> change) {
    return node instanceof Listing list
        ? new Listing(list.place(), list.items().stream().map(change).toList())
        : change.apply(node);
  }

  static String text(Mapping step, String key) {
    return step.entry(key)
        .map(entry -> entry.value() instanceof Scalar value ? value.text() : "")
        .orElse("");
  }
}
