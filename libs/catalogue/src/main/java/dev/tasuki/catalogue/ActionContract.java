package dev.tasuki.catalogue;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an action promises, before anybody writes how.
 *
 * <p>Input and output components are {@code String}, {@code long}, {@code double}, {@code boolean},
 * {@code Duration}, {@code Instant}, enums, records, {@code List} or {@code Optional} of these, or
 * {@code Map<String, …>}, each with {@link Describe}; inputs also with {@link Bounds}. An input may
 * be left out if it is {@code Optional} or has a {@link Preset}. {@code Object} is anything that
 * JSON can write.
 *
 * @param name such as {@code kubernetes.drain-node}
 * @param summary one sentence
 * @param place the kind of target it works on; {@code NONE} if it works on no cluster or account
 * @param output a record; where constant inputs decide the answer, a sealed interface of records,
 *     or {@code Object}
 * @param risk the highest that a call can have; likewise everything else holds for any call of
 *     which {@link #facts} says nothing else
 * @param approvalFacts keys of the facts that its preview gives and that, changed, make an approval
 *     void
 * @param manual what a person would type; templates over {@code input}, such as {@code kubectl
 *     cordon ${input.node}}; values are quoted for a shell. A line that begins with a capital
 *     letter is no command, but says in words what to do
 * @param variants how constant inputs decide what the contract says
 */
public record ActionContract<I extends Record, O>(
    String name,
    String summary,
    TargetKind place,
    Class<I> input,
    Class<O> output,
    Risk risk,
    Repeat repeat,
    Timing timing,
    Inverse inverse,
    Fidelity dryRun,
    List<Permission> permissions,
    List<String> approvalFacts,
    List<String> manual,
    Variants variants) {
  public ActionContract {
    permissions = List.copyOf(permissions);
    approvalFacts = List.copyOf(approvalFacts);
    manual = List.copyOf(manual);
  }

  /** Begins the contract of an action that changes nothing, and so may always be repeated. */
  public static <I extends Record, O> ContractBuilder<I, O> read(
      String name, Class<I> input, Class<O> output) {
    return new ContractBuilder<>(name, input, output).onlyReads();
  }

  /**
   * Begins the contract of an action that changes something. The defaults are the cautious ones: it
   * is irreversible, a person is asked after a lost attempt, and no undo is known. Its times are
   * {@link Timing#ofChange}.
   */
  public static <I extends Record, O> ContractBuilder<I, O> change(
      String name, Class<I> input, Class<O> output) {
    return new ContractBuilder<>(name, input, output);
  }

  /**
   * What the contract says of a call with these inputs, or what is wrong with its constant inputs.
   *
   * @param with inputs as they are written or as they ran; all but the constant ones are ignored
   */
  public Choice choose(SortedMap<String, ?> with) {
    if (variants.deciding().isEmpty()) {
      return facts(new TreeMap<>(), ContractSchema.of(this));
    }
    return variants.choose(this, with);
  }

  /**
   * What the contract says of a call with these inputs.
   *
   * @throws RunbookException {@code INPUT_INVALID} when a constant input is missing or has a value
   *     that the catalogue does not know
   */
  public ContractFacts facts(SortedMap<String, ?> with) {
    return switch (choose(with)) {
      case ContractFacts facts -> facts;
      case Choice.Missing missing -> throw invalid(missing.text(), missing.hintText());
      case Choice.Unknown unknown -> throw invalid(unknown.text(), unknown.hintText());
    };
  }

  private static RunbookException invalid(Text message, Optional<Text> hint) {
    return new RunbookException(RunbookError.INPUT_INVALID, message.then(hint));
  }

  public ContractFacts facts(Variant variant) {
    ActionContract<I, O> varied = variant.appliedTo(this);
    ContractSchema base = ContractSchema.of(this);
    Optional<VariantAnswer> answer = variant.answer();
    List<ContractSchema.Input> inputs =
        base.inputs().stream()
            .filter(one -> variant.allowed(one.name()).filter(List::isEmpty).isEmpty())
            .map(one -> varied.narrowed(one, variant))
            .map(one ->
                varied.risk.changes() || !varied.approvalFacts.isEmpty()
                    ? one
                    : one.namingNoTarget())
            .toList();
    ContractSchema schema =
        new ContractSchema(
            inputs,
            answer.map(VariantAnswer::type).orElse(base.output()),
            answer.map(VariantAnswer::outputs).orElse(base.outputs()));
    return varied.facts(variant.when(), schema);
  }

  private ContractFacts facts(SortedMap<String, String> constants, ContractSchema schema) {
    return new ContractFacts(
        name,
        summary,
        constants,
        risk,
        repeat,
        timing,
        inverse,
        dryRun,
        permissions,
        approvalFacts,
        manual,
        schema);
  }

  private ContractSchema.Input narrowed(ContractSchema.Input one, Variant variant) {
    String decided = variant.when().get(one.name());
    if (decided != null && !(one.type() instanceof ValueType.Mapping)) {
      return one.withWords(List.of(decided));
    }
    if (variant.fields(one.name()).isPresent()) {
      String path = name + "." + String.join(".", variant.when().values()) + "." + one.name();
      return one.holding(
          path, variant.fields(one.name()).get(), risk.changes() && one.name().equals("params"));
    }
    return variant.allowed(one.name()).map(one::withWords).orElse(one);
  }
}
