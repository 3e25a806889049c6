package dev.tasuki.values.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Keeps every digit of a number. A number is a {@code Long} or a {@code Double} if that is written
 * with the same value again. Any other is <i>large</i>: a {@code BigInteger} or a {@code
 * BigDecimal}.
 */
public final class ExactNumbers {
  /** Beyond this, a number keeps its exponent, because 1e999999999 would fill the heap. */
  private static final int MOST_ZEROS = 400;

  private ExactNumbers() {}

  /** Starts a mapper that rounds no number in a tree or in a value of unknown type. */
  public static JsonMapper.Builder mapper(JsonFactory factory) {
    return JsonMapper.builder(factory)
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
        .nodeFactory(new Nodes())
        .addModule(new SimpleModule().addDeserializer(Number.class, new Reader()));
  }

  /** Returns a {@code Double} if that keeps every digit, and otherwise the number itself. */
  public static Number real(BigDecimal number) {
    double near = number.doubleValue();
    return Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(number) == 0
        ? (Number) near
        : number;
  }

  /** Returns a {@code Long} if the number fits, and otherwise the number itself. */
  public static Number whole(BigInteger number) {
    return number.bitLength() < Long.SIZE ? (Number) number.longValue() : number;
  }

  public static boolean isLarge(Object value) {
    return value instanceof BigInteger || value instanceof BigDecimal;
  }

  /** Writes a finite number without an exponent, as shells and most tools expect it. */
  public static String digits(Number number) {
    BigDecimal exact = new BigDecimal(number.toString());
    if (Math.abs(exact.scale()) > MOST_ZEROS) {
      return exact.toString();
    }
    return (number instanceof Double ? exact.stripTrailingZeros() : exact).toPlainString();
  }

  private static final class Nodes extends JsonNodeFactory {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueNode numberNode(BigDecimal number) {
      return real(number) instanceof Double near ? numberNode(near) : super.numberNode(number);
    }
  }

  private static final class Reader extends JsonDeserializer<Number> {
    @Override
    public Number deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (!parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
        return (Number)
            NumberDeserializers.NumberDeserializer.instance.deserialize(parser, context);
      }
      if (parser.isNaN()) {
        return parser.getDoubleValue();
      }
      BigDecimal number = parser.getDecimalValue();
      // A BigDecimal has no negative zero.
      return number.signum() == 0 ? Double.valueOf(parser.getText()) : real(number);
    }
  }
}
