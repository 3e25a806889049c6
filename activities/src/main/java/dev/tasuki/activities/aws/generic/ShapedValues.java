package dev.tasuki.activities.aws.generic;

import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.operation.AwsOperation;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.AwsShape;
import dev.tasuki.catalogue.aws.operation.AwsShape.Member;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Rewrites parameters and answers member by member, at any depth. */
final class ShapedValues {
  private final AwsService service;
  private final boolean forWaiter;
  private final UnaryOperator<Object> ofSecret;

  private ShapedValues(AwsCall call, boolean forWaiter, UnaryOperator<Object> ofSecret) {
    this.service = AwsServices.of(call.service());
    this.forWaiter = forWaiter;
    this.ofSecret = ofSecret;
  }

  static AwsOperation operation(AwsCall call) {
    return AwsServices.of(call.service()).operation(call.operation());
  }

  /** With the names of AWS's documentation, and every list: waiters take their lengths. */
  static SortedMap<String, Object> withApiNames(AwsCall call, Map<String, Object> answer) {
    return new ShapedValues(call, true, value -> value).structure(operation(call).output(), answer);
  }

  /** The request with each text of a secret parameter replaced. */
  static AwsCall withSecrets(AwsCall call, UnaryOperator<String> resolving) {
    SortedMap<String, Object> params =
        new ShapedValues(call, false, value -> texts(value, resolving))
            .structure(operation(call).input(), call.params());
    return AwsCall.of(call.service(), call.operation(), params).inRegion(call.region());
  }

  private static Object texts(Object value, UnaryOperator<String> resolving) {
    return value instanceof String text
        ? resolving.apply(text)
        : each(value, item -> texts(item, resolving));
  }

  private SortedMap<String, Object> structure(String shape, Map<?, ?> fields) {
    SortedMap<String, Object> rewritten = new TreeMap<>();
    fields.forEach((name, value) -> {
      Member member = service.shape(shape).member(name.toString()).orElse(null);
      if (member == null) {
        rewritten.put(name.toString(), value);
      } else if (member.secret()) {
        rewritten.put(name(member), ofSecret.apply(value));
      } else {
        rewritten.put(name(member), value(member.shape(), value));
      }
    });
    for (Member member : service.shape(shape).members()) {
      if (forWaiter && service.shape(member.shape()).type() == AwsShape.Type.LIST) {
        rewritten.putIfAbsent(name(member), List.of());
      }
    }
    return rewritten;
  }

  private String name(Member member) {
    return forWaiter ? member.apiName() : member.name();
  }

  private Object value(String name, Object value) {
    AwsShape shape = service.shape(name);
    if (shape.type() == AwsShape.Type.STRUCTURE && value instanceof Map<?, ?> fields) {
      return structure(name, fields);
    }
    return shape.type() == AwsShape.Type.LIST || shape.type() == AwsShape.Type.MAP
        ? each(value, item -> value(shape.element().shape(), item))
        : value;
  }

  private static Object each(Object value, UnaryOperator<Object> rewriting) {
    if (value instanceof Map<?, ?> entries) {
      SortedMap<String, Object> rewritten = new TreeMap<>();
      entries.forEach((key, item) -> rewritten.put(key.toString(), rewriting.apply(item)));
      return rewritten;
    }
    return value instanceof List<?> items ? items.stream().map(rewriting).toList() : value;
  }
}
