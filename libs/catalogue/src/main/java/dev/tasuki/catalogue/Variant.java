package dev.tasuki.catalogue;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Overrides of a contract for specific values of its constant inputs. Immutable: each modifier
 * returns a new variant.
 */
public final class Variant {
  private final SortedMap<String, String> when;
  private final Consumer<ContractBuilder<?, ?>> differences;
  private final Map<String, List<ContractSchema.Input>> fields;
  private final Optional<VariantAnswer> answer;
  private final Map<String, List<String>> words;

  private Variant(
      SortedMap<String, String> when,
      Consumer<ContractBuilder<?, ?>> differences,
      Map<String, List<ContractSchema.Input>> fields,
      Optional<VariantAnswer> answer,
      Map<String, List<String>> words) {
    this.when = when;
    this.differences = differences;
    this.fields = fields;
    this.answer = answer;
    this.words = words;
  }

  /** Nothing differs yet where this constant input has this value. */
  public static Variant when(String input, String value) {
    return always().and(input, value);
  }

  static Variant always() {
    return new Variant(new TreeMap<>(), _ -> {}, Map.of(), Optional.empty(), Map.of());
  }

  /** Constant input → value. */
  public SortedMap<String, String> when() {
    return when;
  }

  /** And this one has that value. */
  public Variant and(String input, String value) {
    SortedMap<String, String> more = new TreeMap<>(when);
    more.put(input, value);
    return new Variant(Collections.unmodifiableSortedMap(more), differences, fields, answer, words);
  }

  /** As {@link ActionContract#read}. */
  public Variant onlyReads() {
    return with(ContractBuilder::onlyReads);
  }

  public Variant summary(String sentence) {
    return with(contract -> contract.summary(sentence));
  }

  public Variant risk(Risk other) {
    return with(contract -> contract.risk(other));
  }

  public Variant repeat(Repeat other) {
    return with(contract -> contract.repeat(other));
  }

  public Variant timing(Timing other) {
    return with(contract -> contract.timing(other));
  }

  public Variant inverse(Inverse other) {
    return with(contract -> contract.inverse(other));
  }

  public Variant permissions(Permission... needed) {
    return with(contract -> contract.permissions(List.of(needed)));
  }

  /** Replaces the permissions by these of AWS. */
  public Variant iam(String... actions) {
    return with(contract -> contract.permissions(List.of()).iam(actions));
  }

  public Variant approvalRestsOn(String... facts) {
    return with(contract -> contract.approvalRestsOn(facts));
  }

  public Variant manual(String... lines) {
    return with(contract -> contract.manual(lines));
  }

  public Variant answers(VariantAnswer other) {
    return new Variant(when, differences, fields, Optional.of(other), words);
  }

  /** The fields of the input {@code params} and the answer. */
  public Variant typed(List<ContractSchema.Input> takes, VariantAnswer answers) {
    return holding("params", takes).answers(answers);
  }

  /** This input has these fields, and no others. */
  public Variant holding(String input, List<ContractSchema.Input> inside) {
    Map<String, List<ContractSchema.Input>> more = new TreeMap<>(fields);
    more.put(input, inside);
    return new Variant(when, differences, more, answer, words);
  }

  /** Input → the only values that it may have here; with none it has to be left out. */
  public Variant allowing(Map<String, List<String>> only) {
    return new Variant(when, differences, fields, answer, Map.copyOf(only));
  }

  Optional<List<String>> allowed(String input) {
    return Optional.ofNullable(words.get(input));
  }

  private Variant with(Consumer<ContractBuilder<?, ?>> difference) {
    return new Variant(when, differences.andThen(difference), fields, answer, words);
  }

  public Optional<VariantAnswer> answer() {
    return answer;
  }

  Optional<List<ContractSchema.Input>> fields(String input) {
    return Optional.ofNullable(fields.get(input));
  }

  <I extends Record, O> ActionContract<I, O> appliedTo(ActionContract<I, O> contract) {
    ContractBuilder<I, O> varied = new ContractBuilder<>(contract);
    differences.accept(varied);
    return varied.build();
  }
}
