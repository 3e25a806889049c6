package dev.tasuki.runbook.expression;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Expressions over variables whose types are known, for the checker. Nothing is evaluated. */
public final class TypedExpressions {
  /** A block is checked by itself and in each file that runs it, mostly over the same types. */
  private static final ExpressionCache<Question, Result> RESULTS = new ExpressionCache<>(400_000);

  private final SortedMap<String, ValueType> variables;

  /** Expressions that see these variables and no others. */
  public TypedExpressions(SortedMap<String, ValueType> variables) {
    this.variables = new TreeMap<>(variables);
  }

  /** All that a check depends on: an expression, and the types of the variables that it names. */
  private record Question(String text, SortedMap<String, ValueType> named) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Question that && text.equals(that.text) && named.equals(that.named);
    }

    /** Without the depths of the types: an answer of AWS has hundreds of fields. */
    @Override
    public int hashCode() {
      int hash = text.hashCode();
      for (ValueType type : named.values()) {
        hash = 31 * hash + type.word().hashCode();
        if (type instanceof ValueType.Structure structure && !structure.fields().isEmpty()) {
          hash = 31 * hash + structure.fields().getFirst().type().word().hashCode();
        }
      }
      return hash;
    }
  }

  /**
   * What came of a check.
   *
   * @param type of the value; {@code Dyn} if there are complaints
   * @param secretAt where a secret, or something made of one, is not simply passed on but used
   * @param tree what was checked; absent if there are complaints
   */
  public record Result(
      ValueType type,
      List<Complaint> complaints,
      OptionalInt secretAt,
      Optional<ExpressionTree> tree) {
    public Result {
      complaints = List.copyOf(complaints);
    }

    static Result wrong(List<Complaint> complaints) {
      return new Result(new ValueType.Dyn(), complaints, OptionalInt.empty(), Optional.empty());
    }
  }

  /**
   * What is wrong.
   *
   * @param offset in the expression, in {@code char}s
   * @param ofCel the message as CEL gave it
   */
  public record Complaint(int offset, String ofCel) {
    /** In Tasuki's words. */
    public Text text() {
      return CelComplaints.plain(ofCel);
    }

    /** The same in English. */
    public String message() {
      return text().english();
    }

    /** What is wrong with this literal; empty if the complaint is about something else. */
    public Optional<Text> about(Text literal) {
      return CelComplaints.isAboutLiteral(ofCel)
          ? Optional.of(CelComplaints.plain(ofCel, literal))
          : Optional.empty();
    }
  }

  public Result check(String text) {
    SortedMap<String, ValueType> named = new TreeMap<>();
    for (Reference reference : References.of(text)) {
      String name = TreeNames.first(reference.root());
      Optional.ofNullable(variables.get(name)).ifPresent(type -> named.put(name, type));
    }
    return RESULTS.get(
        new Question(text, named),
        text,
        _ ->
            FieldPath.of(text)
                .flatMap(path -> path.check(named))
                .orElseGet(() -> new DeclaredVariables(named).check(text)));
  }

  /** The type of a field of a variable; empty if there is none. */
  public Optional<ValueType> field(String variable, String name) {
    return new DeclaredVariables(variables).field(variable, name);
  }

  /** All names of fields that any variable has. */
  public SortedSet<String> fieldNames() {
    return new DeclaredVariables(variables).fieldNames();
  }
}
