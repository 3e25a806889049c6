package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runbook.definition.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A scope for step names: the whole body, one loop item, a block, or one check of a guard. */
public final class Frame {
  public enum Kind {
    WHOLE,
    ITEM,
    BLOCK,
    GUARD
  }

  public final Kind kind;

  /** The enclosing frame, whose steps are also visible if the outline allows it. */
  final Optional<Frame> outer;

  /** The item, block, or guarded step; absent for the whole body. */
  public final Optional<Node> owner;

  /** The steps, keyed by their position in the file. */
  final SortedMap<Integer, Node> nodes = new TreeMap<>();

  /** The steps that have an id, keyed by id. */
  private final SortedMap<String, List<Node>> named = new TreeMap<>();

  /** The steps that set variables, keyed by variable name. */
  private final SortedMap<String, List<Node>> setting = new TreeMap<>();

  private Frame(Kind kind, Optional<Frame> outer, Optional<Node> owner) {
    this.kind = kind;
    this.outer = outer;
    this.owner = owner;
  }

  void add(Node node) {
    nodes.put(node.order(), node);
    if (node.step.head().named()) {
      named.computeIfAbsent(node.step.name(), _ -> new ArrayList<>()).add(node);
    }
    if (node.step instanceof Step.Set set) {
      for (String name : set.values().keySet()) {
        setting.computeIfAbsent(name, _ -> new ArrayList<>()).add(node);
      }
    }
  }

  /** The steps of an id, in the order of the file. */
  List<Node> named(String id) {
    return named.getOrDefault(id, List.of());
  }

  /** The steps that set a variable, in the order of the file. */
  List<Node> setting(String variable) {
    return setting.getOrDefault(variable, List.of());
  }

  SortedSet<String> ids() {
    return new TreeSet<>(named.keySet());
  }

  SortedSet<String> variables() {
    return new TreeSet<>(setting.keySet());
  }

  /** The frame whose {@code params} are seen here: the items of loops have none. */
  public Frame withParameters() {
    return kind == Kind.ITEM ? outer.orElseThrow().withParameters() : this;
  }

  static Frame whole() {
    return new Frame(Kind.WHOLE, Optional.empty(), Optional.empty());
  }

  static Frame item(Node item, Frame outer) {
    return new Frame(Kind.ITEM, Optional.of(outer), Optional.of(item));
  }

  public static Frame block(Node block) {
    return new Frame(Kind.BLOCK, Optional.empty(), Optional.of(block));
  }

  static Frame guard(Node guard) {
    return new Frame(Kind.GUARD, Optional.empty(), Optional.of(guard));
  }
}
