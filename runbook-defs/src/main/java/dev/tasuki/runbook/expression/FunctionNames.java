package dev.tasuki.runbook.expression;

import java.util.List;

/** The functions and macros that expressions may call, for telling an author what was meant. */
public final class FunctionNames {
  private static final List<String> GLOBAL =
      List.of(
          "bool",
          "cel.bind",
          "chunks",
          "compact",
          "counted",
          "distinct",
          "double",
          "duration",
          "dyn",
          "fill",
          "fixChoice",
          "flatten",
          "has",
          "int",
          "json",
          "lastDay",
          "listed",
          "matches",
          "max",
          "merge",
          "min",
          "optional.none",
          "optional.of",
          "optional.ofNonZeroValue",
          "quantity",
          "size",
          "sort",
          "string",
          "sum",
          "take",
          "tier",
          "timestamp",
          "toJson",
          "translated",
          "type",
          "unlessBrief",
          "uuid",
          "withoutNulls");
  private static final List<String> MEMBER =
      List.of(
          "all",
          "charAt",
          "contains",
          "endsWith",
          "exists",
          "exists_one",
          "filter",
          "getDate",
          "getDayOfMonth",
          "getDayOfWeek",
          "getDayOfYear",
          "getFullYear",
          "getHours",
          "getMilliseconds",
          "getMinutes",
          "getMonth",
          "getSeconds",
          "hasValue",
          "indexOf",
          "join",
          "lastIndexOf",
          "lowerAscii",
          "map",
          "matches",
          "optFlatMap",
          "optMap",
          "or",
          "orValue",
          "replace",
          "size",
          "split",
          "startsWith",
          "substring",
          "trim",
          "upperAscii",
          "value");

  private FunctionNames() {}

  /** Those that are called as {@code name(…)}. */
  public static List<String> global() {
    return GLOBAL;
  }

  /** Those that are called as {@code value.name(…)}. */
  public static List<String> member() {
    return MEMBER;
  }
}
