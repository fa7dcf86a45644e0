using System.Runtime.CompilerServices;
using MesosMock.Demo;

// These types were released in this assembly, and compiled programs look for them here.
[assembly: TypeForwardedTo(typeof(AccessException))]
[assembly: TypeForwardedTo(typeof(ClientAccess))]
