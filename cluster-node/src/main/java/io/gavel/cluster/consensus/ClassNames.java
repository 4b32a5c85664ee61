package io.gavel.cluster.consensus;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The fields of a class and the variables of its methods, so that a patch can name them as Aeron's source does. */
final class ClassNames extends ClassVisitor
{
    private final String owner;
    private final Map<String, String> fieldTypes = new HashMap<>();
    private final Map<String, Variable> variables = new HashMap<>();

    /** A parameter or a local variable. */
    record Variable(int slot, Type type)
    {
    }

    private ClassNames(final String owner)
    {
        super(Opcodes.ASM9);
        this.owner = owner;
    }

    static ClassNames of(final ClassReader reader)
    {
        final ClassNames names = new ClassNames(reader.getClassName());
        reader.accept(names, ClassReader.SKIP_FRAMES);
        return names;
    }

    String owner()
    {
        return owner;
    }

    String fieldType(final String field)
    {
        return required(fieldTypes, field);
    }

    /** The method is given by its name, followed by its descriptor. */
    Variable variable(final String method, final String name)
    {
        return required(variables, method + " " + name);
    }

    private <T> T required(final Map<String, T> known, final String name)
    {
        if (!known.containsKey(name))
        {
            throw new IllegalStateException("a change to Aeron does not fit: " + owner + " has no " + name);
        }
        return known.get(name);
    }

    @Override
    public FieldVisitor visitField(
        final int access, final String name, final String type, final String signature, final Object value)
    {
        fieldTypes.put(name, type);
        return null;
    }

    @Override
    public MethodVisitor visitMethod(
        final int access, final String method, final String type, final String signature, final String[] thrown)
    {
        return new MethodVisitor(Opcodes.ASM9)
        {
            @Override
            public void visitLocalVariable(final String name, final String variableType, final String generic,
                final Label start, final Label end, final int slot)
            {
                variables.put(method + type + " " + name, new Variable(slot, Type.getType(variableType)));
            }
        };
    }
}
