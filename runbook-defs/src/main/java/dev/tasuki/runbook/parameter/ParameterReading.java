package dev.tasuki.runbook.parameter;

import com.google.re2j.PatternSyntaxException;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.ListText;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.SizeUnit;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import dev.tasuki.values.type.WholeMatch;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a given value means for a parameter: a JSON value of its type, or a complaint. */
public sealed interface ParameterReading {
  /** Durations and timestamps as ISO-8601 text; numbers {@code Long} or {@code Double}. */
  record Good(Object json) implements ParameterReading {}

  /** An invalid value. The text completes {@code parameter NAME is "VALUE", expected}. */
  record Bad(Text expected) implements ParameterReading {}

  /** The type of the value in expressions. */
  static ValueType typeOf(Parameter parameter) {
    ValueType type =
        parameter.type() == ParameterType.LIST
            ? new ValueType.Listing(
                parameter.of().map(ParameterReading::typeOf).orElse(new ValueType.Text()))
            : typeOf(parameter.type());
    return parameter.optional() ? new ValueType.Maybe(type) : type;
  }

  private static ValueType typeOf(ParameterType type) {
    return switch (type) {
      case INT -> new ValueType.Int();
      case NUMBER -> new ValueType.Real();
      case BOOL -> new ValueType.Bool();
      case DURATION -> new ValueType.Span();
      case TIMESTAMP -> new ValueType.Moment();
      case LIST -> new ValueType.Listing(new ValueType.Text());
      case STRING,
          TEXT,
          QUANTITY,
          NAME,
          ARN,
          CIDR,
          URL,
          CLUSTER,
          ACCOUNT,
          PERSON,
          GROUP,
          RUNBOOK,
          FILE,
          ATTACHMENT ->
          new ValueType.Text();
      case SECRET -> new ValueType.Secret();
    };
  }

  /** Reads a JSON value, or text as it is typed on a command line, and checks every bound. */
  static ParameterReading of(Parameter parameter, Object given) {
    if (parameter.type() == ParameterType.LIST) {
      return list(parameter, given);
    }
    Optional<FileReference> file = FileReference.parse(given);
    if (parameter.type() == ParameterType.FILE && file.isPresent()) {
      return FileBounds.brokenBy(parameter, file.get())
          .<ParameterReading>map(Bad::new)
          .orElse(new Good(given));
    }
    ParameterReading reading = scalar(parameter.type(), given);
    return switch (reading) {
      case Bad bad -> bad;
      case Good good -> beyond(parameter, good.json()).<ParameterReading>map(Bad::new).orElse(good);
    };
  }

  private static ParameterReading list(Parameter parameter, Object given) {
    List<?> items =
        switch (given) {
          case List<?> list -> list;
          case String text -> ListText.read(text);
          default -> Collections.singletonList(given);
        };
    List<Object> values = new ArrayList<>();
    for (Object item : items) {
      switch (scalar(parameter.of().orElse(ParameterType.STRING), item)) {
        case Good good -> values.add(good.json());
        case Bad bad -> {
          return new Bad(Text.of("expected.every", bad.expected()));
        }
      }
    }
    return beyond(parameter, values).<ParameterReading>map(Bad::new).orElse(new Good(values));
  }

  /** A scalar of that type, without bounds of its own. */
  static ParameterReading scalar(ParameterType type, @Nullable Object given) {
    if (given == null) {
      return new Bad(Text.of("expected.not-null"));
    }
    return switch (type) {
      case STRING, TEXT -> text(given, "", Text.of("yaml.kind.text"));
      case QUANTITY -> text(given, pattern(type), Text.of("expected.quantity"));
      case NAME -> text(given, pattern(type), Text.of("expected.lower-case-name"));
      case ARN -> text(given, pattern(type), Text.of("expected.arn"));
      case CIDR -> text(given, pattern(type), Text.of("expected.cidr"));
      case URL -> text(given, pattern(type), Text.of("expected.url"));
      case CLUSTER, ACCOUNT ->
          text(
              given,
              pattern(type),
              Text.of(
                  "expected.configured",
                  Text.of(type == ParameterType.CLUSTER ? "word.cluster" : "word.account")));
      case PERSON -> text(given, pattern(type), Text.of("expected.person"));
      case GROUP -> text(given, pattern(type), Text.of("expected.group"));
      case RUNBOOK -> text(given, pattern(type), Text.of("expected.runbook"));
      case SECRET -> text(given, pattern(type), Text.of("expected.secret"));
      case FILE ->
          FileReference.parse(given).isPresent()
              ? new Good(given)
              : new Bad(Text.of("expected.uploaded-file"));
      case ATTACHMENT -> text(given, pattern(type), Text.of("expected.attachment"));
      case INT -> whole(given);
      case NUMBER -> number(given);
      case BOOL -> bool(given);
      case DURATION -> duration(given);
      case TIMESTAMP -> timestamp(given);
      case LIST -> new Bad(Text.of("expected.no-list"));
    };
  }

  /** RE2, over the whole value as text; empty for any. */
  static String pattern(ParameterType type) {
    return switch (type) {
      case QUANTITY -> "[+-]?[0-9]+(\\.[0-9]+)?([numkMGTPE]|[KMGTPE]i)?";
      case NAME -> "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*";
      case ARN -> "arn:[^:\\s]+:[^:\\s]+:[^:\\s]*:[^:\\s]*:\\S+";
      case CIDR -> "[0-9a-fA-F.:]+/[0-9]{1,3}";
      case URL -> "https?://\\S+";
      case CLUSTER, ACCOUNT -> "[a-zA-Z0-9][-a-zA-Z0-9._]*";
      case PERSON -> "[a-z0-9][-a-z0-9._]*";
      case GROUP -> "@(?:[a-z0-9][-a-z0-9]*|duty:[a-z][-a-z0-9]*(?::backup)?)";
      case RUNBOOK -> "[a-z][-a-z0-9]*";
      case SECRET -> "secret:[^/\\s]+/\\S+";
      case FILE, ATTACHMENT -> "\\S+";
      case STRING, TEXT, INT, NUMBER, BOOL, DURATION, TIMESTAMP, LIST -> "";
    };
  }

  private static ParameterReading text(Object given, String pattern, Text expected) {
    Optional<String> text =
        switch (given) {
          case String value -> Optional.of(value);
          case Long value -> Optional.of(value.toString());
          case Integer value -> Optional.of(value.toString());
          case Double value -> Optional.of(value.toString());
          case Number value -> Values.text(value);
          case Boolean value -> Optional.of(value.toString());
          default -> Optional.empty();
        };
    if (text.isEmpty() || (!pattern.isEmpty() && !WholeMatch.fits(pattern, text.get()))) {
      return new Bad(expected);
    }
    return new Good(text.get());
  }

  private static ParameterReading whole(Object given) {
    return switch (given) {
      case Long value -> new Good(value);
      case Integer value -> new Good(value.longValue());
      case String text when text.matches("[+-]?\\d{1,18}") -> new Good(Long.parseLong(text));
      default -> new Bad(Text.of("expected.whole"));
    };
  }

  private static ParameterReading number(Object given) {
    return switch (given) {
      case Double value when Double.isFinite(value) -> new Good(value);
      case Long _, Integer _, BigInteger _, BigDecimal _ -> exactly(given.toString());
      case String text when text.matches("[+-]?\\d{1,19}(\\.\\d{1,18})?") -> exactly(text);
      default -> new Bad(Text.of("expected.number"));
    };
  }

  private static ParameterReading exactly(String digits) {
    return ExactNumbers.real(new BigDecimal(digits)) instanceof Double value
        ? new Good(value)
        : new Bad(Text.of("expected.number.exact"));
  }

  private static ParameterReading bool(Object given) {
    return switch (given.toString().toLowerCase(Locale.ROOT)) {
      case "true" -> new Good(true);
      case "false" -> new Good(false);
      default -> new Bad(Text.of("expected.bool"));
    };
  }

  private static ParameterReading duration(Object given) {
    Optional<Duration> duration =
        given instanceof String text ? DurationText.parse(text) : Optional.empty();
    return duration
        .<ParameterReading>map(value -> new Good(value.toString()))
        .orElse(
            new Bad(
                given.toString().matches("\\d{1,9}")
                    ? Text.of("expected.duration.unit", given + "s")
                    : Text.of("expected.durations")));
  }

  private static ParameterReading timestamp(Object given) {
    return MomentText.parse(given.toString())
        .<ParameterReading>map(moment -> new Good(moment.toString()))
        .orElse(new Bad(Text.of("expected.timestamp.zone", MomentText.EXAMPLE)));
  }

  /** Describes the constraint that the value violates, if any. */
  private static Optional<Text> beyond(Parameter parameter, Object json) {
    // As text: a whole number that has been JSON is another Java type than it was.
    List<?> chosen = json instanceof List<?> items ? items : List.of(json);
    List<String> allowed = parameter.choices().stream().map(Json::write).toList();
    if (!allowed.isEmpty() && !allowed.containsAll(chosen.stream().map(Json::write).toList())) {
      return Optional.of(
          Text.of(
              "expected.one-of",
              String.join(", ", parameter.choices().stream().map(Object::toString).toList())));
    }
    if (parameter.pattern().isPresent() && json instanceof String text) {
      try {
        if (!WholeMatch.fits(parameter.pattern().get(), text)) {
          return Optional.of(Text.of("expected.matches", parameter.pattern().get()));
        }
      } catch (PatternSyntaxException e) {
        return Optional.of(Text.of("expected.pattern", e.getDescription()));
      }
    }
    BigDecimal size = Sizes.of(parameter.type(), json);
    Optional<BigDecimal> min = parameter.min().map(bound -> Sizes.ofBound(parameter.type(), bound));
    BigDecimal max =
        parameter
            .max()
            .map(bound -> Sizes.ofBound(parameter.type(), bound))
            .orElse(Sizes.most(parameter.type()));
    SizeUnit unit = Sizes.unit(parameter.type());
    if (min.isPresent() && size.compareTo(min.get()) < 0) {
      return Optional.of(unit.atLeast(Sizes.show(parameter.type(), min.get())));
    }
    if (size.compareTo(max) > 0) {
      return Optional.of(unit.atMost(Sizes.show(parameter.type(), max)));
    }
    return Optional.empty();
  }

  /** Measures values for bounds checks: numbers and durations by value, others by length. */
  final class Sizes {
    private static final BigDecimal LONGEST_TEXT = BigDecimal.valueOf(1_000);
    private static final BigDecimal LONGEST_LIST = BigDecimal.valueOf(50);
    private static final BigDecimal UNBOUNDED = BigDecimal.TEN.pow(30);

    private Sizes() {}

    static BigDecimal of(ParameterType type, Object json) {
      return switch (json) {
        case List<?> list -> BigDecimal.valueOf(list.size());
        case Map<?, ?> map -> BigDecimal.valueOf(map.size());
        case String text when type == ParameterType.DURATION -> seconds(Duration.parse(text));
        case String text -> BigDecimal.valueOf(text.codePointCount(0, text.length()));
        default -> ofBound(type, json);
      };
    }

    static BigDecimal ofBound(ParameterType type, Object bound) {
      return switch (bound) {
        case String text when type == ParameterType.DURATION -> seconds(Duration.parse(text));
        case Number value -> new BigDecimal(value.toString());
        default -> BigDecimal.ZERO;
      };
    }

    private static BigDecimal seconds(Duration duration) {
      return BigDecimal.valueOf(duration.toMillis(), 3);
    }

    static BigDecimal most(ParameterType type) {
      if (type == ParameterType.LIST) {
        return LONGEST_LIST;
      }
      return isText(type) ? LONGEST_TEXT : UNBOUNDED;
    }

    static SizeUnit unit(ParameterType type) {
      if (type == ParameterType.LIST) {
        return SizeUnit.ITEMS;
      }
      return isText(type) ? SizeUnit.CHARACTERS : SizeUnit.NONE;
    }

    private static boolean isText(ParameterType type) {
      return type == ParameterType.SECRET || typeOf(type) instanceof ValueType.Text;
    }

    static String show(ParameterType type, BigDecimal size) {
      return type == ParameterType.DURATION
          ? DurationText.write(Duration.ofMillis(size.movePointRight(3).longValue()))
          : size.stripTrailingZeros().toPlainString();
    }
  }
}
