package dev.tasuki.catalogue.declared;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.VariantSource;
import dev.tasuki.catalogue.Variants;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A contract as data. Its components mean what those of {@link ActionContract} do.
 *
 * @param outputs the fields of the answer, which are declared like inputs
 * @param japanese the Japanese versions of the summary and the descriptions, by their English
 */
public record DeclaredAction(
    String name,
    String summary,
    TargetKind place,
    Risk risk,
    Repeat repeat,
    Timing timing,
    Inverse inverse,
    List<Permission> permissions,
    List<String> approvalFacts,
    List<String> manual,
    List<ContractSchema.Input> inputs,
    List<ContractSchema.Input> outputs,
    ActionOrigin origin,
    SortedMap<String, String> japanese) {
  /** The approval fact whose value is {@link #implementation}. */
  public static final String IMPLEMENTATION = "tasuki.implementation";

  private static final int LONGEST_NAME = 100;
  private static final String PART = "[a-z][a-z0-9]*(?:-[a-z0-9]+)*";

  public DeclaredAction {
    permissions = List.copyOf(permissions);
    approvalFacts = List.copyOf(approvalFacts);
    manual = List.copyOf(manual);
    inputs = List.copyOf(inputs);
    outputs = List.copyOf(outputs);
    japanese = Collections.unmodifiableSortedMap(new TreeMap<>(japanese));
  }

  /** An action whose texts are in one language. */
  public DeclaredAction(
      String name,
      String summary,
      TargetKind place,
      Risk risk,
      Repeat repeat,
      Timing timing,
      Inverse inverse,
      List<Permission> permissions,
      List<String> approvalFacts,
      List<String> manual,
      List<ContractSchema.Input> inputs,
      List<ContractSchema.Input> outputs,
      ActionOrigin origin) {
    this(
        name,
        summary,
        place,
        risk,
        repeat,
        timing,
        inverse,
        permissions,
        approvalFacts,
        manual,
        inputs,
        outputs,
        origin,
        new TreeMap<>());
  }

  /** Carries the declaration within a contract, whose components are released and cannot grow. */
  private record Declaration(DeclaredAction action) implements VariantSource {
    @Override
    public List<Variant> listed() {
      return List.of();
    }

    @Override
    public Optional<ContractSchema> schema() {
      return Optional.of(action.schema());
    }
  }

  /** Returns the declaration from which a contract was made, if it was made from one. */
  public static Optional<DeclaredAction> of(ActionContract<?, ?> contract) {
    return contract.variants().source() instanceof Declaration declaration
        ? Optional.of(declaration.action())
        : Optional.empty();
  }

  /** The same for a plug-in or a workflow only, whose version can differ from Tasuki's own. */
  public static Optional<DeclaredAction> ofTeam(ActionContract<?, ?> contract) {
    return of(contract).filter(action -> !(action.origin instanceof ActionOrigin.Bundled));
  }

  /** Whether this has the form of an action's name, such as {@code flags.set}. */
  public static boolean isName(String text) {
    return text.length() <= LONGEST_NAME && text.matches(PART + "(?:\\." + PART + ")+");
  }

  /** Returns a field without description or bounds, which is optional if its type is. */
  public static ContractSchema.Input field(String name, ValueType type) {
    return new ContractSchema.Input(
        name,
        type instanceof ValueType.Maybe maybe ? maybe.of() : type,
        "",
        "",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        type instanceof ValueType.Maybe,
        false,
        false,
        false,
        List.of(),
        List.of());
  }

  /** The first part of the name, under which tasuki.yml has a plug-in's settings. */
  public String plugin() {
    return name.split("\\.", 2)[0];
  }

  /** Names exactly what runs: the plug-in and its jar's digest, or the workflow's declaration. */
  public String implementation() {
    return switch (origin) {
      case ActionOrigin.PluginJar jar -> plugin() + " " + jar.digest();
      case ActionOrigin.OwnWorkflow workflow -> workflow.digest();
      case ActionOrigin.Bundled bundled -> bundled.className();
    };
  }

  /** Returns the summary or a description of any contract, in both languages if it has them. */
  public static Text text(ActionContract<?, ?> contract, String english) {
    return of(contract)
        .map(action -> action.japanese.get(english))
        .map(translation -> Text.translated(english, translation))
        .orElseGet(() -> Text.ofContract(english));
  }

  public ActionContract<DeclaredInput, Object> contract() {
    return new ActionContract<>(
        name,
        summary,
        place,
        DeclaredInput.class,
        Object.class,
        risk,
        repeat,
        timing,
        inverse,
        Fidelity.NONE,
        permissions,
        approvalFacts,
        manual,
        Variants.of(List.of(), new Declaration(this)));
  }

  public DeclaredAction withInverse(Inverse other) {
    return new DeclaredAction(
        name,
        summary,
        place,
        risk,
        repeat,
        timing,
        other,
        permissions,
        approvalFacts,
        manual,
        inputs,
        outputs,
        origin,
        japanese);
  }

  /** Adds the defaults to inputs that have been validated, also those of nested records. */
  public SortedMap<String, Object> completedInput(SortedMap<String, Object> valid) {
    return DeclaredValues.record("input", inputs, valid);
  }

  /**
   * Returns the declared fields of an answer, and leaves out all others.
   *
   * @throws RunbookException {@code TARGET_INVALID} if a field is missing or has another type. The
   *     message quotes no value, because one might be a secret
   */
  public SortedMap<String, Object> checkedOutput(@Nullable Object json) {
    try {
      return DeclaredValues.record(
          "output", outputs, json == null || outputs.isEmpty() ? Map.of() : json);
    } catch (RunbookException e) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("declared.wrong-output", name, e.text()), e);
    }
  }

  private ContractSchema schema() {
    return new ContractSchema(
        inputs,
        ContractSchema.recordOfInputs(typeName() + ".Output", outputs),
        outputs.stream().map(DeclaredAction::output).toList());
  }

  /** The types of a shipped action keep the names that runs have pinned. */
  private String typeName() {
    return origin instanceof ActionOrigin.Bundled(String className)
        ? plugin() + className.substring(className.lastIndexOf('.'))
        : name;
  }

  private static ContractSchema.Output output(ContractSchema.Input field) {
    return new ContractSchema.Output(
        field.name(),
        field.optional() ? new ValueType.Maybe(field.type()) : field.type(),
        field.description(),
        field.example(),
        field.max(),
        field.words(),
        field.fields().stream().map(DeclaredAction::output).toList());
  }
}
