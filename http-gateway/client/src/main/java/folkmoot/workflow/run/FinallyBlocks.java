package folkmoot.workflow.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Tells whether the code of a workflow cleans up, which a cancellation must not cut short: it is in
 * a {@code finally} block, or closes a resource. Only the class file shows that. A compiler makes
 * the block a handler that throws its exception again, and puts a copy of it wherever the code
 * leaves the protected range.
 */
final class FinallyBlocks {
  /** Has what an instruction shares with its copies: its line, and a member or a constant. */
  private record Use(int line, Object operand) {}

  /** Has the uses of one method by their offsets, and the offsets of those that clean up. */
  private record Uses(NavigableMap<Integer, Use> all, Set<Integer> cleaning) {
    /** An agent, such as one for coverage, moves the offsets but keeps the lines. */
    boolean cleansUpAt(StackWalker.StackFrame frame) {
      List<Integer> ofLine =
          all.keySet().stream().filter(at -> all.get(at).line() == frame.getLineNumber()).toList();
      return (!ofLine.isEmpty() && cleaning.containsAll(ofLine))
          || cleaning.contains(frame.getByteCodeIndex());
    }

    /** Adds a block and its copies, which begin at offsets that it does not protect. */
    void addCopies(List<Use> block, IntPredicate isProtected) {
      List<Integer> offsets = List.copyOf(all.keySet());
      List<Use> uses = List.copyOf(all.values());
      for (int first = 0; first < uses.size() && first + block.size() <= uses.size(); first++)
        if (uses.subList(first, first + block.size()).equals(block)
            && !isProtected.test(offsets.get(first)))
          cleaning.addAll(offsets.subList(first, first + block.size()));
    }
  }

  /** It has only methods with handlers, by their names and descriptors. */
  private static final ClassValue<Map<String, Uses>> METHODS =
      new ClassValue<>() {
        @Override
        protected Map<String, Uses> computeValue(Class<?> type) {
          return methodsOf(type);
        }
      };

  private FinallyBlocks() {}

  static boolean encloseCaller() {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames ->
            frames
                .takeWhile(frame -> !isStartOfReplay(frame))
                .filter(frame -> isOfUser(frame.getDeclaringClass()))
                .anyMatch(FinallyBlocks::cleansUp));
  }

  private static boolean isStartOfReplay(StackWalker.StackFrame frame) {
    return frame.getDeclaringClass() == Replay.class && frame.getMethodName().equals("play");
  }

  private static boolean isOfUser(Class<?> type) {
    return type.getClassLoader() != null
        && !type.getPackageName().equals(FinallyBlocks.class.getPackageName());
  }

  private static boolean cleansUp(StackWalker.StackFrame frame) {
    Uses uses =
        METHODS.get(frame.getDeclaringClass()).get(frame.getMethodName() + frame.getDescriptor());
    return uses != null && uses.cleansUpAt(frame);
  }

  /** A class that was generated, such as a proxy, has no file. */
  private static Map<String, Uses> methodsOf(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      Map<String, Uses> methods = new HashMap<>();
      if (file == null) return methods;
      for (MethodModel method : ClassFile.of().parse(file.readAllBytes()).methods())
        method
            .findAttribute(Attributes.code())
            .filter(code -> !code.exceptionHandlers().isEmpty())
            .ifPresent(code ->
                methods.put(
                    method.methodName().stringValue() + method.methodType().stringValue(),
                    usesOf(code)));
      return methods;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static Uses usesOf(CodeAttribute code) {
    NavigableMap<Integer, Instruction> instructions = new TreeMap<>();
    Uses uses = new Uses(new TreeMap<>(), new HashSet<>());
    int offset = 0;
    int line = -1;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) line = number.line();
      if (!(element instanceof Instruction instruction)) continue;
      instructions.put(offset, instruction);
      Object operand =
          switch (instruction) {
            case InvokeInstruction call -> call.method();
            case FieldInstruction field -> field.field();
            case ConstantInstruction constant -> constant.constantValue();
            // These are the parts of a concatenated text. Each copy has lambdas of its own.
            case InvokeDynamicInstruction call ->
                call.bootstrapArgs().stream().filter(String.class::isInstance).toList();
            default -> null;
          };
      if (operand != null) uses.all().put(offset, new Use(line, operand));
      if (instruction instanceof InvokeInstruction call && call.name().equalsString("close"))
        uses.cleaning().add(offset);
      offset += instruction.sizeInBytes();
    }
    code.exceptionHandlers().stream()
        .filter(range -> range.catchType().isEmpty())
        .collect(Collectors.groupingBy(range -> code.labelToBci(range.handler())))
        .forEach((start, ranges) ->
            uses.addCopies(
                List.copyOf(
                    uses.all().subMap(start, endOf(instructions.tailMap(start, true))).values()),
                at -> ranges.stream().anyMatch(range -> protects(code, range, at))));
    return uses;
  }

  private static boolean protects(CodeAttribute code, ExceptionCatch range, int offset) {
    return code.labelToBci(range.tryStart()) <= offset && offset < code.labelToBci(range.tryEnd());
  }

  /**
   * Returns where a handler throws its exception again, or else where it first leaves the method.
   */
  private static int endOf(NavigableMap<Integer, Instruction> handler) {
    if (handler.firstEntry().getValue() instanceof StoreInstruction caught)
      for (Map.Entry<Integer, Instruction> each : handler.entrySet())
        if (each.getValue() instanceof ThrowInstruction
            && handler.lowerEntry(each.getKey()).getValue() instanceof LoadInstruction thrown
            && thrown.slot() == caught.slot()) return each.getKey();
    return handler.entrySet().stream()
        .filter(each ->
            each.getValue() instanceof ThrowInstruction
                || each.getValue() instanceof ReturnInstruction)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(handler.firstKey());
  }
}
