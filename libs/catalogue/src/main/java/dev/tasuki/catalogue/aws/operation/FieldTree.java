package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.aws.operation.AwsShape.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A member of an AWS shape with its nested fields. Shapes can be recursive or expand to thousands
 * of fields, but runbook types must be finite and are stored in the run's history. A structure is
 * therefore left <em>open</em> where it recurs or would exceed the field limit.
 */
final class FieldTree {
  private final Member member;
  private final Optional<FieldTree> parent;
  private final List<AwsShape> layers = new ArrayList<>();
  private final String innermostName;
  private Optional<List<FieldTree>> fields = Optional.empty();

  private FieldTree(AwsService service, Member member, Optional<FieldTree> parent) {
    this.member = member;
    this.parent = parent;
    String name = member.shape();
    layers.add(service.shape(name));
    while (layers.getLast().type() == AwsShape.Type.LIST
        || layers.getLast().type() == AwsShape.Type.MAP) {
      name = layers.getLast().element().shape();
      layers.add(service.shape(name));
    }
    innermostName = name;
  }

  /** The members of a structure, unfolded level by level to at most so many fields. */
  static List<FieldTree> of(AwsService service, String structure, int mostFields) {
    List<FieldTree> top = trees(service, service.shape(structure), Optional.empty());
    List<FieldTree> level = top;
    int count = top.size();
    while (!level.isEmpty()) {
      List<FieldTree> structures = level.stream().filter(FieldTree::unfolds).toList();
      count += structures.stream().mapToInt(one -> one.innermost().members().size()).sum();
      if (count > mostFields) {
        break;
      }
      level = new ArrayList<>();
      for (FieldTree one : structures) {
        List<FieldTree> below = trees(service, one.innermost(), Optional.of(one));
        one.fields = Optional.of(below);
        level.addAll(below);
      }
    }
    return top;
  }

  private static List<FieldTree> trees(
      AwsService service, AwsShape structure, Optional<FieldTree> parent) {
    return structure.members().stream().map(one -> new FieldTree(service, one, parent)).toList();
  }

  private boolean unfolds() {
    return innermost().type() == AwsShape.Type.STRUCTURE && !isInside(innermostName);
  }

  private boolean isInside(String shape) {
    return parent
        .filter(above -> above.innermostName.equals(shape) || above.isInside(shape))
        .isPresent();
  }

  Member member() {
    return member;
  }

  /** The member's shape; of a list or map then that of its elements, and so on. */
  List<AwsShape> layers() {
    return layers;
  }

  AwsShape innermost() {
    return layers.getLast();
  }

  /** Of the innermost shape; empty if that is no structure, or is left open. */
  Optional<List<FieldTree>> fields() {
    return fields;
  }

  boolean secret() {
    return member.secret() || parent.filter(FieldTree::secret).isPresent();
  }
}
