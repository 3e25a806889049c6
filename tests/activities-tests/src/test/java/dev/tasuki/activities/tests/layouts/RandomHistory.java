package dev.tasuki.activities.tests.layouts;

import static dev.tasuki.activities.tests.layouts.RandomFault.pick;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;

/**
 * The commits of a team, from a good release to a bad one and beyond. They follow from the seed.
 */
public final class RandomHistory {
  private static final List<Setting> OF_THE_PODS =
      List.of(Setting.TAG, Setting.MEMORY, Setting.TIMEOUT, Setting.PROBE);

  private final Shape shape;
  private final Site site;
  private final Random random;
  private final RandomFault fault;
  private Draft draft = new Draft(Map.of(), 0, 0, 0);

  /** Begins with the first good release. */
  public RandomHistory(long seed, Site site) {
    this.shape = new Shape(seed);
    this.site = site;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.fault = RandomFault.of(shape, random);
    for (Slot slot : slots()) {
      if (slot.place() == Place.BASE || random.nextInt(3) == 0) {
        draft = draft.with(slot, Optional.of(anyValue(slot)));
      }
    }
    draft = fault.prepare(shape, draft);
  }

  /** For the decisions of who plays it. */
  public Random random() {
    return random;
  }

  public Setting faultySetting() {
    return fault.slot().setting();
  }

  public String goodValue() {
    return faultySetting().values(shape.seed()).getFirst();
  }

  /** Whether a diagnosis blames the release as a whole, and so names no field. */
  public boolean blamesTheRelease() {
    return faultySetting() != Setting.MEMORY && showsInThePods(faultySetting());
  }

  /** Where the fault shows in its object. */
  public String pointer() {
    return Manifests.pointer(faultySetting());
  }

  public SortedMap<String, String> files() {
    return LayoutFiles.of(shape, draft, site);
  }

  /** The files as they would be if only the bad edit had not been made. */
  public SortedMap<String, String> filesWithoutTheFault() {
    return LayoutFiles.of(shape, draft.with(fault.slot(), fault.good()), site);
  }

  public void makeTheBadEdit() {
    draft = draft.with(fault.slot(), fault.bad());
  }

  /**
   * Makes so many harmless edits.
   *
   * @param released whether the last good release has been synced. A release that is blamed as a
   *     whole must then change nothing else in the pods, or nobody could tell which edit is bad.
   */
  public void makeHarmlessEdits(int count, boolean released) {
    for (int made = 0; made < count; made++) {
      draft =
          switch (random.nextInt(12)) {
            case 0 -> new Draft(draft.values(), draft.moves() + 1, draft.restyles(), draft.notes());
            case 1 -> new Draft(draft.values(), draft.moves(), draft.restyles() + 1, draft.notes());
            case 2 -> new Draft(draft.values(), draft.moves(), draft.restyles(), draft.notes() + 1);
            case 3, 4, 5, 6 -> withTheBadValueElsewhere();
            default -> withAnotherValue(released);
          };
    }
  }

  @Override
  public String toString() {
    return "%s with %s; %s".formatted(shape.tool(), shape.places(), fault);
  }

  /** In the other workload, in the other environment, or at a place that is overridden. */
  private Draft withTheBadValueElsewhere() {
    List<Slot> alike =
        slots().stream()
            .filter(slot -> slot.setting() == faultySetting() && !fault.dependsOn(slot))
            .filter(
                slot -> slot.workload().equals(Slot.API) || slot.place() == fault.slot().place())
            .toList();
    return draft.with(
        pick(alike, random), Optional.of(faultySetting().values(shape.seed()).get(1)));
  }

  /** Half of them stand in the file of the bad edit. */
  private Draft withAnotherValue(boolean released) {
    boolean near = random.nextBoolean();
    List<Slot> harmless =
        slots().stream()
            .filter(slot -> !fault.dependsOn(slot))
            .filter(slot -> !near || (slot.place() == fault.slot().place() && !isOfStaging(slot)))
            .filter(slot -> !(released && blamesTheRelease() && changesThePods(slot)))
            .toList();
    Slot slot = pick(harmless, random);
    boolean removes = slot.place() != Place.BASE && random.nextInt(4) == 0;
    return draft.with(slot, removes ? Optional.empty() : Optional.of(anyValue(slot)));
  }

  private boolean changesThePods(Slot slot) {
    return slot.workload().equals(Slot.API) && !isOfStaging(slot) && showsInThePods(slot.setting());
  }

  private boolean showsInThePods(Setting setting) {
    return OF_THE_PODS.contains(setting) || (setting == Setting.STORE_PORT && shape.generates());
  }

  private static boolean isOfStaging(Slot slot) {
    return slot.environment().equals(Slot.STAGING);
  }

  private String anyValue(Slot slot) {
    return slot.setting().values(shape.seed()).get(random.nextBoolean() ? 0 : 2);
  }

  private List<Slot> slots() {
    Set<Slot> slots = new LinkedHashSet<>();
    for (Setting setting : Setting.values()) {
      for (Place place : shape.places(setting)) {
        for (String environment : Slot.ENVIRONMENTS) {
          Slot.WORKLOADS.forEach(name -> slots.add(new Slot(environment, place, name, setting)));
        }
      }
    }
    return List.copyOf(slots);
  }
}
