package dev.tasuki.e2e.upgrade;

import dev.tasuki.testing.Modules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Finds classes of the product, wherever they are and whether they are public or not. It reads only
 * their names and annotations, which is far quicker than an import by ArchUnit.
 */
final class ProductClasses {
  private static final List<ClassModel> ALL = read();

  private ProductClasses() {}

  static List<Class<?>> annotatedWith(Class<? extends Annotation> annotation) {
    return that(type ->
        type.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
            .flatMap(attribute -> attribute.annotations().stream())
            .anyMatch(it -> it.className().equalsString(annotation.descriptorString())));
  }

  /** The classes that use a field or method whose name matches. */
  static List<Class<?>> using(String member) {
    Pattern wanted = Pattern.compile(member);
    return that(type ->
        StreamSupport.stream(type.constantPool().spliterator(), false)
            .anyMatch(entry ->
                entry instanceof MemberRefEntry used
                    && wanted.matcher(used.name().stringValue()).matches()));
  }

  /** By its name within its package, such as {@code Outer.Inner}. */
  static Class<?> named(String name) {
    List<Class<?>> found = that(type -> nameOf(type).endsWith("." + name.replace('.', '$')));
    if (found.size() != 1) {
      throw new AssertionError("one class is to be named " + name + ", found: " + found);
    }
    return found.getFirst();
  }

  private static List<Class<?>> that(Predicate<ClassModel> wanted) {
    return ALL.stream().filter(wanted).<Class<?>>map(ProductClasses::load).toList();
  }

  private static String nameOf(ClassModel type) {
    return type.thisClass().asInternalName().replace('/', '.');
  }

  private static Class<?> load(ClassModel type) {
    try {
      return Class.forName(nameOf(type), false, ProductClasses.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new AssertionError("the module of " + nameOf(type) + " is no dependency of e2e", e);
    }
  }

  private static List<ClassModel> read() {
    List<ClassModel> classes = new ArrayList<>();
    try {
      for (Path module : Modules.folders()) {
        Path compiled = module.resolve("target/classes/dev/tasuki");
        if (Files.isDirectory(compiled)
            && !module.endsWith("bench")
            && !module.endsWith("harness")) {
          classes.addAll(below(compiled));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return classes;
  }

  private static List<ClassModel> below(Path folder) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).sorted().toList()) {
        classes.add(ClassFile.of().parse(file));
      }
    }
    return classes;
  }
}
