@echo off
rem Drop a folder on this file: its rows are written to a workbook beside that folder.
setlocal DisableDelayedExpansion
set "code=2"
set "leave=exit /b"
set "dropped_folder=%~f1"
set "second=%~2"
rem Java's arguments lose letters outside the code page. So no path is an argument: the jar reads the variables dropped_*.
pushd "%~dp0"
if not defined dropped_folder goto usage

rem Explorer quotes only paths with spaces. Others are cut at a comma or an ampersand, but are whole in the command line.
if not defined cmdcmdline goto check
set "line=-%cmdcmdline:"=%-"
set "line=%line:*combine.cmd =%"
if not "%line:~0,3%"=="%dropped_folder:~0,3%" goto check
rem What follows an ampersand must not run as the next command.
set "leave=exit"
set "line=%line:~0,-1%"
if not exist "%line%" goto check
set "dropped_folder=%line%"
set "second="

:check
if defined second goto usage
if "%dropped_folder:~-1%"=="\" set "dropped_folder=%dropped_folder:~0,-1%"
if "%dropped_folder:~-1%"==":" goto usage
set "code=1"
if not exist landfall-combine.jar goto nojar

rem The person has not chosen the name, so no file of that name is replaced.
set "number=1"
set "dropped_result=%dropped_folder%.xlsx"
:name
if not exist "%dropped_result%" goto java
set /a number+=1
set "dropped_result=%dropped_folder% (%number%).xlsx"
goto name

:java
rem Java before 25 refuses this option.
set "java=%JAVA_HOME%\bin\java.exe"
if not defined JAVA_HOME set "java=java.exe"
"%java%" -XX:+UseCompactObjectHeaders -version >nul 2>&1
if "%errorlevel%"=="0" goto run
set "java=java.exe"
"%java%" -XX:+UseCompactObjectHeaders -version >nul 2>&1
if "%errorlevel%"=="0" goto run
echo Landfall needs Java 25 or later, and found none in JAVA_HOME or PATH.
echo Install one, such as Eclipse Temurin, and drop the folder again.
goto end

:run
"%java%" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData --sun-misc-unsafe-memory-access=allow -jar landfall-combine.jar
set "code=%errorlevel%"
goto end

:nojar
echo landfall-combine.jar is missing. Keep it in the same folder as this file.
goto end

:usage
echo Drop one folder on this file. Its rows are written to a workbook beside that folder.

:end
popd
echo.
pause
%leave% %code%
