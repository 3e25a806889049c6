package dev.tasuki.activities.shipped;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The methods of this module that a class can call, and the string constants in them. */
final class ReachedCode {
  private static final Map<String, ClassModel> CLASSES = new ConcurrentHashMap<>();

  private final Set<String> methods = new HashSet<>();
  private final Set<String> strings = new HashSet<>();
  private final Set<String> constructed = new HashSet<>();

  ReachedCode(Class<?> start) {
    model(start.getName().replace('.', '/'))
        .methods()
        .forEach(
            method -> follow(start.getName().replace('.', '/'), method.methodName().stringValue()));
    int known;
    do {
      known = methods.size();
      List.copyOf(constructed).forEach(this::followCallsThroughInterfaces);
    } while (known < methods.size());
  }

  /** Other modules may call any method, and the calls of this module are known by their names. */
  private void followCallsThroughInterfaces(String owner) {
    boolean foreign = hasForeignInterface(owner);
    for (MethodModel method : model(owner).methods()) {
      String name = method.methodName().stringValue();
      if (foreign || methods.stream().anyMatch(one -> one.endsWith("." + name))) {
        follow(owner, name);
      }
    }
  }

  private static boolean hasForeignInterface(String owner) {
    return model(owner).interfaces().stream()
        .map(one -> one.asInternalName())
        .anyMatch(name -> !name.startsWith("dev/tasuki/activities/") || hasForeignInterface(name));
  }

  /** The method is named as {@code Class.method}. */
  boolean calls(String method) {
    return methods.stream().anyMatch(one -> one.endsWith("/" + method));
  }

  Set<String> strings() {
    return strings;
  }

  private void follow(MemberRefEntry member) {
    follow(member.owner().asInternalName(), member.name().stringValue());
  }

  private void follow(String owner, String name) {
    if (!owner.startsWith("dev/tasuki/activities/") || !methods.add(owner + "." + name)) {
      return;
    }
    if (name.equals("<init>") && !model(owner).interfaces().isEmpty()) {
      constructed.add(owner);
    }
    for (MethodModel method : model(owner).methods()) {
      if (method.methodName().equalsString(name)) {
        method.code().ifPresent(code -> code.forEach(this::read));
      }
    }
  }

  private void read(CodeElement element) {
    if (element instanceof ConstantInstruction constant
        && constant.constantValue() instanceof String text) {
      strings.add(text);
    } else if (element instanceof InvokeInstruction call) {
      follow(call.method());
    } else if (element instanceof InvokeDynamicInstruction lambda) {
      for (var argument : lambda.invokedynamic().bootstrap().arguments()) {
        if (argument instanceof MethodHandleEntry handle) {
          follow(handle.reference());
        }
      }
    }
  }

  private static ClassModel model(String name) {
    return CLASSES.computeIfAbsent(name, ReachedCode::parse);
  }

  private static ClassModel parse(String name) {
    try (InputStream in = ReachedCode.class.getResourceAsStream("/" + name + ".class")) {
      return ClassFile.of().parse(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
