package io.gavel.cluster.consensus;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Writes the instructions that a {@link ClassPatch} inserts: mostly, values onto the stack and a call of a hook. */
final class PatchCode
{
    private final MethodVisitor out;
    private final ClassNames names;
    private final String method;

    PatchCode(final MethodVisitor out, final ClassNames names, final String method)
    {
        this.out = out;
        this.names = names;
        this.method = method;
    }

    /** Pushes parameters or local variables of the changed method. One of them is {@code this}. */
    PatchCode load(final String... variables)
    {
        for (final String name : variables)
        {
            final ClassNames.Variable variable = names.variable(method, name);
            out.visitVarInsn(variable.type().getOpcode(Opcodes.ILOAD), variable.slot());
        }
        return this;
    }

    /** Pushes fields of {@code this}. */
    PatchCode fields(final String... fields)
    {
        for (final String name : fields)
        {
            load("this");
            out.visitFieldInsn(Opcodes.GETFIELD, names.owner(), name, names.fieldType(name));
        }
        return this;
    }

    /** Puts a constant in the place of the long on top of the stack. */
    void replaceLong(final long value)
    {
        out.visitInsn(Opcodes.POP2);
        out.visitLdcInsn(value);
    }

    /** Instructions without operands, of {@link Opcodes}. */
    PatchCode instructions(final int... opcodes)
    {
        Arrays.stream(opcodes).forEach(out::visitInsn);
        return this;
    }

    /** Calls the public method of that name, of which the class must have just one. */
    PatchCode call(final Class<?> owner, final String name)
    {
        final List<Method> found = Arrays.stream(owner.getDeclaredMethods())
            .filter((candidate) -> candidate.getName().equals(name) && Modifier.isPublic(candidate.getModifiers()))
            .toList();
        if (1 != found.size())
        {
            throw new IllegalStateException(
                "expected one public method " + name + " in " + owner.getName() + ", found " + found.size());
        }
        final Method called = found.get(0);
        out.visitMethodInsn(
            opcodeOf(called), Type.getInternalName(owner), name, Type.getMethodDescriptor(called), owner.isInterface());
        return this;
    }

    private static int opcodeOf(final Method called)
    {
        if (Modifier.isStatic(called.getModifiers()))
        {
            return Opcodes.INVOKESTATIC;
        }
        return called.getDeclaringClass().isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    }

    /** Calls a method of a class that only Aeron's own package can name. */
    PatchCode call(final String owner, final String name, final String descriptor)
    {
        out.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, name, descriptor, false);
        return this;
    }

    /** At a method's start: returns if the boolean on the stack is false. A method that counts its work returns 0. */
    void returnIfFalse()
    {
        final Label goOn = new Label();
        out.visitJumpInsn(Opcodes.IFNE, goOn);
        if (method.endsWith(")V"))
        {
            instructions(Opcodes.RETURN);
        }
        else
        {
            instructions(Opcodes.ICONST_0, Opcodes.IRETURN);
        }
        out.visitLabel(goOn);
        out.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    }
}
