# A mock master in a container: see docs/guides/CONTAINERS.md. It takes BuildKit, Docker's default.

FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:10.0 AS build
ARG TARGETARCH
WORKDIR /source
COPY . .
RUN dotnet publish src/MesosMock -c Release -a "${TARGETARCH:-amd64}" -o /app -p:DebugType=none
RUN mkdir /data

FROM mcr.microsoft.com/dotnet/aspnet:10.0
COPY --from=build /app /app
# Records and logs are written here.
COPY --from=build --chown=$APP_UID:$APP_UID /data /data
ENV PATH="/app:${PATH}"
# Not a flag in CMD, which arguments after the image's name would replace.
ENV MESOSMOCK_IP=0.0.0.0
# Without it the console draws in ASCII.
ENV LANG=C.UTF-8
WORKDIR /data
USER $APP_UID
EXPOSE 5050
# It only connects to the port, so it needs neither a certificate nor a credential.
HEALTHCHECK --interval=5s --timeout=5s --start-period=30s \
    CMD ["bash", "-c", "[[ ${MESOSMOCK_URL:-//127.0.0.1:5050} =~ //(.+):([0-9]+) ]] && : </dev/tcp/${BASH_REMATCH[1]}/${BASH_REMATCH[2]}"]
ENTRYPOINT ["mesosmock"]
