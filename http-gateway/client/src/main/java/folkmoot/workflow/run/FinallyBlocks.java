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
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells whether the code of a workflow is in a {@code finally} block, which a cancellation must not
 * cut short. Only the class file shows that: a compiler makes the block a handler that throws its
 * exception again, and puts a copy of it wherever the code leaves the protected range. The closing
 * of a resource has the same form.
 */
final class FinallyBlocks {
  private record Call(int offset, int line, String method) {}

  /** Has the calls of one method by their offsets, and those among them that clean up. */
  private record Calls(NavigableMap<Integer, Call> all, Set<Call> cleaning) {
    /** Adds the calls from an offset on, as far as they are those of a block. */
    void addCopy(List<Call> block, int offset) {
      Iterator<Call> copy = all.tailMap(offset).values().iterator();
      for (Call call : block) {
        Call copied = copy.hasNext() ? copy.next() : null;
        if (copied == null || !copied.method().equals(call.method())) return;
        cleaning.add(copied);
      }
    }

    /** An agent, such as one for coverage, moves the offsets but keeps the lines. */
    boolean cleansUpAt(StackWalker.StackFrame frame) {
      List<Call> ofLine =
          all.values().stream().filter(call -> call.line() == frame.getLineNumber()).toList();
      return (!ofLine.isEmpty() && cleaning.containsAll(ofLine))
          || cleaning.contains(all.get(frame.getByteCodeIndex()));
    }
  }

  /** It has only methods with handlers, by their names and descriptors. */
  private static final ClassValue<Map<String, Calls>> METHODS =
      new ClassValue<>() {
        @Override
        protected Map<String, Calls> computeValue(Class<?> type) {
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
    Calls calls =
        METHODS.get(frame.getDeclaringClass()).get(frame.getMethodName() + frame.getDescriptor());
    return calls != null && calls.cleansUpAt(frame);
  }

  /** A class that was generated, such as a proxy, has no file. */
  private static Map<String, Calls> methodsOf(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      Map<String, Calls> methods = new HashMap<>();
      if (file == null) return methods;
      for (MethodModel method : ClassFile.of().parse(file.readAllBytes()).methods())
        method
            .findAttribute(Attributes.code())
            .filter(code -> !code.exceptionHandlers().isEmpty())
            .ifPresent(code ->
                methods.put(
                    method.methodName().stringValue() + method.methodType().stringValue(),
                    callsOf(code)));
      return methods;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static Calls callsOf(CodeAttribute code) {
    NavigableMap<Integer, Instruction> instructions = new TreeMap<>();
    Calls calls = new Calls(new TreeMap<>(), new HashSet<>());
    int offset = 0;
    int line = -1;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) line = number.line();
      if (element instanceof InvokeInstruction call)
        calls.all().put(offset, new Call(offset, line, call.name().stringValue()));
      if (element instanceof Instruction instruction) {
        instructions.put(offset, instruction);
        offset += instruction.sizeInBytes();
      }
    }
    for (ExceptionCatch handler : code.exceptionHandlers()) {
      if (handler
          .catchType()
          .filter(as -> !as.name().equalsString("java/lang/Throwable"))
          .isPresent()) continue;
      int start = code.labelToBci(handler.handler());
      int end = rethrow(instructions.tailMap(start, true));
      List<Call> block = List.copyOf(calls.all().subMap(start, end).values());
      calls.cleaning().addAll(block);
      int rangeEnd = code.labelToBci(handler.tryEnd());
      calls.addCopy(block, rangeEnd);
      for (Instruction each :
          instructions.subMap(code.labelToBci(handler.tryStart()), rangeEnd).values())
        if (each instanceof BranchInstruction jump && code.labelToBci(jump.target()) > end)
          calls.addCopy(block, code.labelToBci(jump.target()));
    }
    return calls;
  }

  /** Returns where a handler throws its exception again, or its start if it does not. */
  private static int rethrow(NavigableMap<Integer, Instruction> handler) {
    if (handler.firstEntry().getValue() instanceof StoreInstruction caught)
      for (Map.Entry<Integer, Instruction> each : handler.entrySet())
        if (each.getValue() instanceof ThrowInstruction
            && handler.lowerEntry(each.getKey()).getValue() instanceof LoadInstruction thrown
            && thrown.slot() == caught.slot()) return each.getKey();
    return handler.firstKey();
  }
}
