using System.Reflection;
using System.Reflection.Emit;

namespace MesosMock.Tests.Conventions;

/// <summary>Reads calls from the compiled code, since <c>new(…)</c>, <c>with</c> and <c>var</c>
/// name no type in the source.</summary>
internal static class CompiledCode
{
    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public
        | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    /// <returns>Each call, with the outermost type in which it stands.</returns>
    public static IEnumerable<(Type Caller, MethodBase Called)> CallsIn(Assembly assembly) =>
        from type in assembly.GetTypes()
        from method in type.GetMembers(Declared).OfType<MethodBase>()
        from called in CallsOf(method)
        select (OutermostOf(type), called);

    private static Type OutermostOf(Type type) =>
        type.DeclaringType is { } outer ? OutermostOf(outer) : type;

    private static IEnumerable<MethodBase> CallsOf(MethodBase method)
    {
        const byte MethodTable = 0x06;
        const byte ReferenceTable = 0x0A;
        short[] calls = [OpCodes.Newobj.Value, OpCodes.Call.Value, OpCodes.Callvirt.Value];
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (var i = 0; i + sizeof(int) < code.Length; i++)
        {
            var isCall = code[i + sizeof(int)] is MethodTable or ReferenceTable
                && calls.Contains(code[i]);
            if (isCall && Resolve(method, BitConverter.ToInt32(code, i + 1)) is { } called)
            {
                yield return called;
            }
        }
    }

    private static MethodBase? Resolve(MethodBase caller, int token)
    {
        try
        {
            var ofMethod = caller.IsGenericMethod ? caller.GetGenericArguments() : null;
            return caller.Module.ResolveMethod(
                token, caller.DeclaringType?.GetGenericArguments(), ofMethod);
        }
        catch (Exception error) when (error is ArgumentException or BadImageFormatException)
        {
            // The bytes belong to other instructions, and only look like a call.
            return null;
        }
    }
}
