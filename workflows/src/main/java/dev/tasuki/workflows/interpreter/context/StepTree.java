package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.GuardDefinition;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Undo;
import dev.tasuki.runbook.outline.ConnectionTests;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.PreviewLinks;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The steps of a run as a tree: what the outline says, with the items that loops have so far. */
public final class StepTree {
  public static final String ROOT = "";
  static final String PREMISE = "/premise";
  private static final String GUARD = "/guard/";

  private final PinnedRunbook runbook;
  private final RunMemory memory;
  private final boolean gatesAll;
  private final boolean diagnoses;
  private final Outline outline;
  private final Node root;

  /** A synthetic node whose guards are the run's premise. */
  private final Optional<Node> premise;

  private final Map<String, Node> byPath = new LinkedHashMap<>();

  /** Caches the steps of the body until a loop gets its items. */
  private Optional<List<Node>> body = Optional.empty();

  StepTree(PinnedRunbook runbook, RunMemory memory, StartRecord start) {
    this.diagnoses = start.mode() == Mode.DIAGNOSE;
    this.gatesAll = start.agent().isPresent() && !diagnoses;
    this.runbook = runbook;
    this.memory = memory;
    this.outline = Outline.of(runbook.definition());
    PlacedStep whole = outline.whole();
    this.root =
        new Node(
            ROOT,
            whole,
            whole.step(),
            Node.Role.BODY,
            Frame.whole(),
            -1,
            Optional.empty(),
            Optional.empty(),
            0);
    byPath.put(ROOT, root);
    growInside(root, "", root.frame);
    growLastly(root, "");
    this.premise =
        Optional.of(runbook.definition().premise())
            .filter(all -> !all.isEmpty())
            .map(this::premise);
  }

  private Node premise(List<GuardUse> guards) {
    Cover cover = new Cover(Optional.empty(), guards, List.of(), Optional.empty(), List.of());
    Step all = new Step.Group(head("premise"), List.of(), cover, Optional.empty(), OnTimeout.HOLD);
    Node node =
        new Node(
            PREMISE,
            root.placed,
            all,
            Node.Role.GUARD,
            root.frame,
            0,
            Optional.empty(),
            Optional.empty(),
            0);
    byPath.put(PREMISE, node);
    return node;
  }

  /** The node whose {@link #guards} are the premise; absent if the runbook has none. */
  public Optional<Node> premise() {
    return premise;
  }

  public Node root() {
    return root;
  }

  public StepMemory step(Node node) {
    if (node.memory.isEmpty()) {
      node.memory = Optional.of(memory.step(node.path));
    }
    return node.memory.get();
  }

  /** Whether the step, or one inside it, waits for a responder's command. */
  public boolean held(Node node) {
    return step(node).phase() instanceof StepPhase.Holding
        || node.children.stream().anyMatch(this::held);
  }

  /** Whether the retry of a failed rollback leaves this step of it alone. */
  public boolean isSettled(Node node) {
    StepMemory step = step(node);
    boolean mayFail =
        node.step.head().onFailure() == OnFailure.CONTINUE && step.state() != StepState.NOT_RUN;
    return step.over()
        && (step.state() == StepState.DONE || step.state() == StepState.SKIPPED || mayFail);
  }

  public Outline outline() {
    return outline;
  }

  /** The body's steps and loop items in order, without undo, {@code finally} and guard steps. */
  public List<Node> body() {
    if (body.isEmpty()) {
      List<Node> all = new ArrayList<>();
      collect(root, all);
      body = Optional.of(Collections.unmodifiableList(all));
    }
    return body.get();
  }

  /** Returns the steps whose memory matches, in the order of the body. */
  public <T> List<Node> inOrder(SortedMap<String, T> memories, Predicate<T> wanted) {
    List<Node> nodes = new ArrayList<>();
    memories.forEach((path, memory) -> {
      if (wanted.test(memory)) {
        find(path).ifPresent(nodes::add);
      }
    });
    var _ = body(); // Gives the steps their positions.
    nodes.sort(Comparator.comparingInt(node -> node.position));
    return nodes;
  }

  private static void collect(Node node, List<Node> all) {
    for (Node child : node.children) {
      child.position = all.size();
      all.add(child);
      collect(child, all);
    }
  }

  public Node node(String path) {
    return find(path)
        .orElseThrow(() -> new IllegalStateException("the runbook has no step " + path));
  }

  public Optional<Node> find(String path) {
    Node known = byPath.get(path);
    int guard = path.indexOf(GUARD);
    if (known != null || guard < 0) {
      return Optional.ofNullable(known);
    }
    find(path.substring(0, guard)).ifPresent(this::guards);
    return Optional.ofNullable(byPath.get(path));
  }

  /** The step at this path, or the loop whose unknown item the path names with a star. */
  public Node nearest(String path) {
    int star = path.indexOf(".*/");
    return node(star < 0 ? path : path.substring(0, star));
  }

  public boolean changes(Node node) {
    return node.step instanceof Step.Action && risk(node).changes();
  }

  /** Whether the step's work keeps running without a worker, as a script does. */
  public boolean detached(Node node) {
    return node.step instanceof Step.Action && facts(node).repeat() == Repeat.ATTACH;
  }

  /** Whether the step calls an action of a plug-in, or a team's workflow. */
  public boolean declared(Node node) {
    return node.step instanceof Step.Action && facts(node).declared().isPresent();
  }

  /** Whether the step runs a script. */
  public boolean script(Node node) {
    return detached(node) && !declared(node);
  }

  /**
   * Whether a gate around the step covers it: it changes something, runs a team's code, or is any
   * action of a one-off run.
   */
  public boolean approvable(Node node) {
    return changes(node)
        || (detached(node) && node.role != Node.Role.GUARD)
        || (node.step instanceof Step.Action && isOneOff());
  }

  public boolean isOneOff() {
    return OneOff.is(runbook.definition().id());
  }

  /** Whether the step has a lasting effect. */
  public boolean lasts(Node node) {
    return node.step instanceof Step.Action && risk(node).lasts();
  }

  /** The action's risk in the catalogue, unless the runbook raises it. */
  public Risk risk(Node node) {
    Risk known = facts(node).risk();
    return node.action().risk().filter(raised -> raised.atLeast(known)).orElse(known);
  }

  /** The contract facts of a step's action, given its constant inputs. */
  ActionFacts facts(Node node) {
    if (node.facts.isEmpty()) {
      node.facts = Optional.of(found(node));
    }
    return node.facts.get();
  }

  private ActionFacts found(Node node) {
    Step.Action action = node.action();
    SortedMap<String, Object> with =
        node.role == Node.Role.INVERSE
            ? inverse(node).inputs(node.origin.orElseThrow().action().with())
            : action.with();
    return runbook.facts(action.action(), with);
  }

  /** The catalogue's inverse action that this undo node runs. */
  public Inverse.ByAction inverse(Node node) {
    if (facts(node.origin.orElseThrow()).inverse() instanceof Inverse.ByAction inverse) {
      return inverse;
    }
    throw new IllegalStateException(node.path + " takes nothing back");
  }

  /** Describes a step's undo for an approval request. */
  public Text undoInWords(Node node) {
    Step.Action action = node.action();
    if (action.undo().isPresent()) {
      return switch (action.undo().get()) {
        case Undo.BySteps own ->
            Text.literal(String.join(", ", own.steps().stream().map(StepTree::inWords).toList()));
        case Undo.None none -> Text.of("undo.none-because", none.why());
      };
    }
    return switch (facts(node).inverse()) {
      case Inverse.ByAction inverse -> Text.literal(inverse.action());
      case Inverse.NotNeeded notNeeded ->
          Text.of("undo.not-needed", Text.ofContract(notNeeded.why()));
      case Inverse.Unknown _ -> Text.of("value.none");
    };
  }

  private static String inWords(Step step) {
    return step instanceof Step.Action action ? action.action() : step.name();
  }

  private Node grow(
      PlacedStep placed,
      Optional<Node> parent,
      Optional<Node> origin,
      Node.Role role,
      Place place) {
    Node node =
        new Node(
            place.prefix() + placed.step().name(),
            placed,
            placed.step(),
            role,
            place.frame(),
            place.depth(),
            parent,
            origin,
            placed.slot().part());
    byPath.put(node.path, node);
    place.frame().add(node);
    addGate(node);
    growInside(node, place.prefix(), place.frame());
    if (node.step instanceof Step.Action action && !node.aside() && changes(node)) {
      growUndo(node, action);
    }
    growLastly(node, place.prefix());
    return node;
  }

  private void addGate(Node node) {
    if (PreviewLinks.isPreview(node.step) && node.placed.gated().isEmpty()) {
      // Only a worker knows whether the runner allows it, so the gate exists once one has refused.
      Gate gate = PreviewLinks.gateOf(node.placed);
      node.addedGate = () -> Optional.of(gate).filter(_ -> memory.gates().containsKey(node.path));
      return;
    }
    Optional<Gate> ofAgent =
        gatesAll && lacksGate(node) ? Optional.of(gateFor(node.step)) : Optional.empty();
    Optional<Gate> ofTest = diagnoses ? Optional.empty() : ConnectionTests.addedGate(node.placed);
    if (ofAgent.isPresent() || ofTest.isPresent()) {
      node.addedGate =
          () ->
              ofTest.isPresent() && memory.follows(RuleChange.CONNECTION_TEST_IS_APPROVED)
                  ? ofTest
                  : ofAgent;
    }
  }

  /** As under an explicit gate, {@code finally} steps are approved with the step that owns them. */
  private boolean lacksGate(Node node) {
    return !node.aside()
        && node.placed.gated().isEmpty()
        && (lasts(node) || node.placed.inside(Slot.Kind.FINALLY).stream().anyMatch(this::anyLasts));
  }

  private boolean anyLasts(PlacedStep placed) {
    return (placed.step() instanceof Step.Action action
            && runbook.facts(action.action(), action.with()).risk().lasts())
        || placed.inside().stream().anyMatch(this::anyLasts);
  }

  private static Gate gateFor(Step step) {
    return new Gate(
        step.head().title().orElse(new Template(inWords(step))),
        List.of(),
        Optional.empty(),
        step instanceof Step.Action && step.head().onFailure() == OnFailure.CONTINUE
            ? OnDenied.CONTINUE
            : OnDenied.UNDO);
  }

  private record Place(String prefix, Frame frame, int depth) {}

  private void growInside(Node node, String prefix, Frame frame) {
    switch (node.step) {
      case Step.Group _, Step.Parallel _, Step.Choose _ ->
          children(node, new Place(prefix, frame, node.depth + 1));
      case Step.Block _ ->
          children(node, new Place(node.path + "/", Frame.block(node), node.depth + 1));
      case Step.Loop _ -> items(node);
      case Step.Leaf _ -> {}
    }
  }

  private void children(Node node, Place place) {
    for (PlacedStep placed : node.placed.inside(Slot.Kind.BODY)) {
      Node.Role role = node.role == Node.Role.ITEM ? Node.Role.BODY : node.role;
      node.children.add(grow(placed, Optional.of(node), node.origin, role, place));
    }
  }

  /** Rebuilds the item nodes of a loop from the items in memory. */
  void items(Node loop) {
    body = Optional.empty();
    if (!loop.children.isEmpty()) {
      loop.children.clear();
      byPath.keySet().removeIf(path -> path.startsWith(loop.path + "."));
    }
    StepMemory remembered = memory.steps().get(loop.path);
    int count = remembered == null ? 0 : remembered.loop.items().map(List::size).orElse(0);
    for (int i = 0; i < count; i++) {
      loop.children.add(item(loop, i));
    }
  }

  private Node item(Node loop, int index) {
    Step.Group all =
        new Step.Group(
            head(String.valueOf(index)),
            ((Step.Loop) loop.step).steps(),
            Cover.NONE,
            Optional.empty(),
            OnTimeout.HOLD);
    String path = loop.path + "." + index;
    Node item =
        new Node(
            path,
            loop.placed,
            all,
            loop.aside() ? loop.role : Node.Role.ITEM,
            loop.frame,
            loop.depth + 1,
            Optional.of(loop),
            loop.origin,
            index);
    byPath.put(path, item);
    Place place = new Place(path + "/", Frame.item(item, loop.frame), item.depth + 1);
    children(item, place);
    return item;
  }

  private void growUndo(Node origin, Step.Action action) {
    Place place = new Place(origin.path + "/undo/", origin.frame, origin.depth + 1);
    for (PlacedStep placed : origin.placed.inside(Slot.Kind.UNDO)) {
      origin.undo.add(grow(placed, Optional.empty(), Optional.of(origin), Node.Role.UNDO, place));
    }
    if (action.undo().isEmpty() && facts(origin).inverse() instanceof Inverse.ByAction inverse) {
      Step.Action step =
          new ActionBuilder(head("undo"), inverse.action())
              .with(new TreeMap<>(inverse.with()))
              .build();
      Node node = origin.beside(origin.path + "/undo", origin.placed, step, Node.Role.INVERSE);
      byPath.put(node.path, node);
      origin.undo.add(node);
    }
  }

  private void growLastly(Node node, String prefix) {
    if (node.aside() || node.role == Node.Role.ITEM) {
      return;
    }
    Place place = new Place(prefix, node.frame, node.depth + 1);
    for (PlacedStep placed : node.placed.inside(Slot.Kind.FINALLY)) {
      node.lastly.add(grow(placed, Optional.empty(), Optional.of(node), Node.Role.FINALLY, place));
    }
  }

  /** The guards that are read before a step, outermost first: each a group of its own. */
  public List<Node> guards(Node node) {
    List<Node> all = new ArrayList<>();
    for (Node cover : node.outwards().reversed()) {
      for (GuardUse use : cover.step.cover().guards()) {
        String path = node.path + GUARD + all.size() + "-" + use.guard();
        Node known = byPath.get(path);
        all.add(known == null ? guard(node, path, use) : known);
      }
    }
    return all;
  }

  /** Returns the definition of a node from {@link #guards}. */
  public GuardDefinition guard(Node guard) {
    int name = guard.path.indexOf('-', guard.path.lastIndexOf(GUARD)) + 1;
    return definition(guard.path.substring(name));
  }

  private GuardDefinition definition(String guard) {
    GuardDefinition definition = runbook.guards().get(guard);
    if (definition == null) {
      throw new IllegalStateException("no guard is pinned as " + guard);
    }
    return definition;
  }

  private Node guard(Node guarded, String path, GuardUse use) {
    PlacedStep whole = Outline.of(definition(use.guard())).whole();
    Node guard = guarded.beside(path, whole, whole.step(), Node.Role.GUARD);
    byPath.put(path, guard);
    children(guard, new Place(path + "/", Frame.guard(guard), guard.depth + 1));
    return guard;
  }

  private static Step.Head head(String name) {
    return new Step.Head(name, false, Optional.empty(), Optional.empty(), OnFailure.HOLD);
  }
}
