package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.ContractSchema.Output;
import dev.tasuki.catalogue.VariantAnswer;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What an operation takes and answers, as types of runbooks. Records are named by their path. */
final class OperationTypes {
  private static final int MOST_PARAMS = 3_000;

  /**
   * The limit for responses is lower, because the response type is stored in each run's history.
   */
  private static final int MOST_ANSWERED = 600;

  /** Longer lists, such as of instance types, grow every month: AWS checks those. */
  private static final int MOST_WORDS = 60;

  private OperationTypes() {}

  static List<Input> params(AwsService service, AwsOperation operation) {
    String path = "aws.call." + operation.name() + "." + service.name() + ".params";
    return FieldTree.of(service, operation.input(), MOST_PARAMS).stream()
        .filter(field -> !isSetByTasuki(service, operation, field.member().name()))
        .map(field -> input(path, field))
        .toList();
  }

  private static boolean isSetByTasuki(AwsService service, AwsOperation operation, String name) {
    return operation.token().filter(name::equals).isPresent()
        || (service.name().equals("ec2") && name.equals("dryRun"));
  }

  static VariantAnswer answer(AwsService service, AwsOperation operation) {
    String path = "aws." + service.name() + "." + operation.name();
    List<Output> fields =
        new ArrayList<>(outputs(path, FieldTree.of(service, operation.output(), MOST_ANSWERED)));
    if (operation.paging().isPresent()) {
      add(fields, "truncated", new ValueType.Bool(), "AWS has more items than these.");
    }
    add(
        fields,
        "requestIds",
        new ValueType.Listing(new ValueType.Text()),
        "The ids of the requests, as in CloudTrail.");
    return new VariantAnswer.OfFields(path, fields);
  }

  private static void add(List<Output> fields, String name, ValueType type, String description) {
    fields.removeIf(field -> field.name().equals(name));
    fields.add(
        new Output(
            name, type, description, example(type, "…"), Optional.empty(), List.of(), List.of()));
  }

  private static Input input(String within, FieldTree field) {
    String path = within + "." + field.member().name();
    List<Input> fields =
        field.fields().orElse(List.of()).stream().map(one -> input(path, one)).toList();
    ValueType inner =
        switch (innermost(field, ContractSchema.recordOfInputs(path, fields))) {
          case ValueType.Text _ when field.secret() -> new ValueType.Secret();
          // Text also takes a timestamp, and is what the released operations take.
          case ValueType.Moment _ -> new ValueType.Text();
          case ValueType other -> other;
        };
    ValueType type = wrapped(field, inner);
    boolean secret = inner instanceof ValueType.Secret;
    AwsShape shape = field.layers().getFirst();
    // A reference to a secret, or Base64, has another length than what is sent.
    boolean bounded = !secret && shape.type() != AwsShape.Type.BLOB;
    return new Input(
        field.member().name(),
        type,
        description(field),
        example(type, exampleText(field)),
        shape.min().filter(_ -> bounded),
        shape.max().filter(_ -> bounded),
        Optional.empty(),
        Optional.empty(),
        !field.member().required(),
        false,
        false,
        secret,
        secret ? List.of() : words(field),
        fields);
  }

  private static List<Output> outputs(String within, List<FieldTree> fields) {
    return fields.stream().filter(one -> !one.secret()).map(one -> output(within, one)).toList();
  }

  private static Output output(String within, FieldTree field) {
    String path = within + "." + field.member().name();
    List<Output> fields = outputs(path, field.fields().orElse(List.of()));
    ValueType type =
        wrapped(field, innermost(field, new VariantAnswer.OfFields(path, fields).type()));
    return new Output(
        field.member().name(),
        type,
        description(field),
        example(type, exampleText(field)),
        Optional.empty(),
        type instanceof ValueType.Text ? words(field) : List.of(),
        fields);
  }

  private static ValueType innermost(FieldTree field, ValueType record) {
    return switch (field.innermost().type()) {
      case STRING, BLOB -> new ValueType.Text();
      case INTEGER, LONG -> new ValueType.Int();
      case FLOAT, DOUBLE -> new ValueType.Real();
      case BOOLEAN -> new ValueType.Bool();
      case TIMESTAMP -> new ValueType.Moment();
      case STRUCTURE, DOCUMENT, LIST, MAP ->
          field.fields().isPresent() ? record : new ValueType.Dyn();
    };
  }

  private static ValueType wrapped(FieldTree field, ValueType innermost) {
    ValueType type = innermost;
    for (AwsShape layer : field.layers().reversed().subList(1, field.layers().size())) {
      type =
          layer.type() == AwsShape.Type.LIST
              ? new ValueType.Listing(type)
              : new ValueType.Mapping(type);
    }
    return type;
  }

  private static List<String> words(FieldTree field) {
    List<String> words = field.innermost().words();
    return words.size() > MOST_WORDS ? List.of() : words;
  }

  private static String description(FieldTree field) {
    return "AWS calls it " + field.member().apiName() + ".";
  }

  private static String exampleText(FieldTree field) {
    return field.innermost().type() == AwsShape.Type.TIMESTAMP
        ? MomentText.EXAMPLE
        : field.innermost().words().stream().findFirst().orElse("…");
  }

  private static String example(ValueType type, String text) {
    return switch (type) {
      case ValueType.Text _, ValueType.Moment _, ValueType.Span _, ValueType.Maybe _ -> text;
      case ValueType.Secret _ -> "secret:env/NAME";
      case ValueType.Int _, ValueType.Real _ -> "1";
      case ValueType.Bool _ -> "true";
      case ValueType.Listing list -> "[ " + example(list.of(), text) + " ]";
      case ValueType.Mapping _, ValueType.Structure _, ValueType.Dyn _ -> "{ … }";
    };
  }
}
