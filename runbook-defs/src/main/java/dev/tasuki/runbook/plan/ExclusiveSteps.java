package dev.tasuki.runbook.plan;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.runbook.expression.ExpressionTree.Call;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Items;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds conditions that cannot hold together, so that a chart shows their steps as alternatives.
 */
public final class ExclusiveSteps {
  private ExclusiveSteps() {}

  /** A condition that a variable is, or is not, among the given values. */
  private record Claim(String path, Set<Object> values, boolean among) {
    boolean contradicts(Claim other) {
      if (!path.equals(other.path)) {
        return false;
      }
      if (among && other.among) {
        return Collections.disjoint(values, other.values);
      }
      return among
          ? other.values.containsAll(values)
          : other.among && values.containsAll(other.values);
    }
  }

  /**
   * Puts neighbours together of which at most one runs: those whose conditions exclude each other,
   * and ends.
   *
   * @param trees each a step, followed by those inside it
   */
  public static List<List<List<PlannedStep>>> grouped(List<List<PlannedStep>> trees) {
    List<List<List<PlannedStep>>> groups = new ArrayList<>();
    for (List<PlannedStep> tree : trees) {
      if (groups.isEmpty()
          || !groups.getLast().stream()
              .allMatch(earlier -> exclude(earlier.getFirst(), tree.getFirst()))) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(tree);
    }
    return groups;
  }

  private static boolean exclude(PlannedStep earlier, PlannedStep later) {
    if (earlier.when().isEmpty() || later.when().isEmpty()) {
      return false;
    }
    boolean ends =
        earlier.kind() == PlannedStep.Kind.FINISH && later.kind() == PlannedStep.Kind.FINISH;
    return ends || exclude(earlier.when().get(), later.when().get());
  }

  /** False also where the way in which they are written does not show it. */
  static boolean exclude(String one, String other) {
    List<Claim> others = claims(other);
    return claims(one).stream().anyMatch(claim -> others.stream().anyMatch(claim::contradicts));
  }

  private static List<Claim> claims(String condition) {
    return ExpressionTree.written(condition).map(tree -> claims(tree, true)).orElse(List.of());
  }

  private static List<Claim> claims(ExpressionTree tree, boolean holds) {
    if (!(tree instanceof Call call) || call.arguments().isEmpty()) {
      return claim(tree, List.of(new Constant(0, tree.type(), true)), holds);
    }
    ExpressionTree left = call.arguments().getFirst();
    ExpressionTree right = call.arguments().getLast();
    if (call.function().equals(holds ? "_&&_" : "_||_")) {
      return Stream.concat(claims(left, holds).stream(), claims(right, holds).stream()).toList();
    }
    return switch (call.function()) {
      case "!_" -> claims(left, !holds);
      case "_==_" -> claim(left, List.of(right), holds);
      case "_!=_" -> claim(left, List.of(right), !holds);
      case "@in" -> right instanceof Items list ? claim(left, list.items(), holds) : List.of();
      case "startsWith" -> kind(left, right, holds);
      default -> List.of();
    };
  }

  /** A prefix such as {@code Deployment/} says what stands before the first slash. */
  private static List<Claim> kind(ExpressionTree name, ExpressionTree prefix, boolean holds) {
    if (!(prefix instanceof Constant constant) || !constant.value().toString().matches("[^/]+/")) {
      return List.of();
    }
    return claim(name, List.of(prefix), holds).stream()
        .map(claim -> new Claim(claim.path() + "/", claim.values(), holds))
        .toList();
  }

  /** The state of a step, and the time, change between two conditions. */
  private static List<Claim> claim(
      ExpressionTree name, List<ExpressionTree> values, boolean among) {
    Optional<String> path =
        name.path().filter(one -> one.matches("(params|vars|steps|run|target)\\..*"));
    if (path.isEmpty() || !values.stream().allMatch(Constant.class::isInstance)) {
      return List.of();
    }
    return List.of(
        new Claim(
            path.get(),
            values.stream().map(value -> ((Constant) value).value()).collect(Collectors.toSet()),
            among));
  }
}
