namespace MesosMock.Scenarios.Reports;

/// <summary>The reports that a run can write to files.</summary>
internal interface IReports
{
    void WriteJson(Stream stream);

    void WriteJUnit(Stream stream);

    void WriteHtml(Stream stream);
}
