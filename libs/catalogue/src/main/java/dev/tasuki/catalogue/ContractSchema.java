package dev.tasuki.catalogue;

import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What an action takes and answers; the checker, the handlers and the docs rest on it.
 *
 * @param output the answer; {@code Dyn} where nobody can say
 * @param outputs the fields of the answer, described; empty where {@code output} is {@code Dyn}
 */
public record ContractSchema(List<Input> inputs, ValueType output, List<Output> outputs) {
  public ContractSchema {
    inputs = List.copyOf(inputs);
    outputs = List.copyOf(outputs);
  }

  /**
   * One input.
   *
   * @param type of its value; never {@code Maybe}, see {@code optional}
   * @param min and {@code max}: of the value (numbers; durations such as {@code 0s}) or of the
   *     length (text, lists, maps)
   * @param pattern RE2, over the whole value
   * @param preset the value where it is left out, as it is written in a runbook
   * @param optional may be left out without a preset
   * @param constant takes no template
   * @param target names what is changed
   * @param secret takes a reference to a secret and nothing else
   * @param words the only values, of an enum; else empty
   * @param fields where {@code type} is a record or a list of records: what may stand in it
   */
  public record Input(
      String name,
      ValueType type,
      String description,
      String example,
      Optional<String> min,
      Optional<String> max,
      Optional<String> pattern,
      Optional<String> preset,
      boolean optional,
      boolean constant,
      boolean target,
      boolean secret,
      List<String> words,
      List<Input> fields) {
    public Input {
      words = List.copyOf(words);
      fields = List.copyOf(fields);
    }

    /**
     * Whether the input must be a literal, because it selects the action's behaviour or is an enum.
     */
    public boolean takesNoTemplate() {
      return constant || !words.isEmpty();
    }

    public boolean required() {
      return !optional && preset.isEmpty();
    }

    /** A field of a record, or of the records of a list. */
    public Optional<Input> field(String wanted) {
      return fields.stream().filter(field -> field.name().equals(wanted)).findFirst();
    }

    Input withWords(List<String> only) {
      return narrowed(type, preset, target, only, fields);
    }

    /** With these fields and no others; it has no preset if one of them is required. */
    Input holding(String path, List<Input> inside, boolean namesTarget) {
      Optional<String> leftOut =
          inside.stream().allMatch(Input::optional) ? preset : Optional.empty();
      return narrowed(recordOfInputs(path, inside), leftOut, namesTarget, words, inside);
    }

    /** The same in a variant that changes nothing. */
    Input namingNoTarget() {
      return narrowed(type, preset, false, words, fields);
    }

    private Input narrowed(
        ValueType type,
        Optional<String> preset,
        boolean target,
        List<String> words,
        List<Input> fields) {
      return new Input(
          name,
          type,
          description,
          example,
          min,
          max,
          pattern,
          preset,
          optional,
          constant,
          target,
          secret,
          words,
          fields);
    }
  }

  /**
   * One field of an answer.
   *
   * @param max length of a text, list or map
   * @param words the only values of a text, where they are known; else empty
   * @param fields where {@code type} is a record or a list of records
   */
  public record Output(
      String name,
      ValueType type,
      String description,
      String example,
      Optional<String> max,
      List<String> words,
      List<Output> fields) {
    private static final Pattern WORDS =
        Pattern.compile("`?[\\w-]+`?(?:, `?[\\w-]+`?)* or `?[\\w-]+`?\\.");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");

    public Output {
      words = List.copyOf(words);
      fields = List.copyOf(fields);
    }

    public Output withType(ValueType other) {
      return new Output(name, other, description, example, max, words, fields);
    }

    /**
     * The words that a description lists, if it does nothing else, such as {@code "Pending, Bound
     * or Lost."}.
     */
    static List<String> listed(String description, String example) {
      if (!WORDS.matcher(description).matches()) {
        return List.of();
      }
      List<String> words =
          WORD.matcher(description)
              .results()
              .map(MatchResult::group)
              .filter(word -> !word.equals("or"))
              .toList();
      return words.contains(example) ? words : List.of();
    }
  }

  /**
   * The schema of a contract, whatever its constant inputs are: where they decide the answer, the
   * fields of all answers together. {@link ActionContract#facts} knows more.
   *
   * @throws IllegalArgumentException when a component has a type that {@link ActionContract} does
   *     not name
   */
  public static ContractSchema of(ActionContract<?, ?> contract) {
    Variants variants = contract.variants();
    ContractSchema read =
        variants
            .source()
            .schema()
            .orElseGet(() -> SchemaReader.read(contract.input(), contract.output()));
    List<Input> inputs =
        read.inputs().stream()
            .map(one ->
                variants.by().contains(one.name())
                    ? one.withWords(variants.values(one.name(), new TreeMap<>()))
                    : one)
            .toList();
    return new ContractSchema(inputs, read.output(), read.outputs());
  }

  /** The inputs that a record declares, ignoring contract variants. */
  public static List<Input> inputsOf(Class<? extends Record> input) {
    return SchemaReader.inputs(input);
  }

  /** The type of a record that has these fields. */
  public static ValueType.Structure recordOfInputs(String name, List<Input> fields) {
    return new ValueType.Structure(
        name,
        fields.stream()
            .map(one ->
                new ValueType.Field(
                    one.name(), one.optional() ? new ValueType.Maybe(one.type()) : one.type()))
            .toList());
  }

  public Optional<Input> input(String name) {
    return inputs.stream().filter(input -> input.name().equals(name)).findFirst();
  }

  /** Inputs that name what is changed. */
  public List<String> targetFields() {
    return inputs.stream().filter(Input::target).map(Input::name).toList();
  }
}
